package io.murmur.sidecar.service;

import io.murmur.protocol.event.Audience;
import io.murmur.protocol.event.EventInbox;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.node.Node;

/** Says whether the tags that members tell fulfil conditions with commas between. A value of a tag has no commas. */
public record TagRule(Services services) implements Audience.Tags {
    @Override
    public boolean match(Member member, String where) {
        try {
            return Where.all(Where.parseAll(where), services.tags(member.id()));
        } catch (IllegalArgumentException e) {
            return false; // another agent sent what this one cannot read
        }
    }

    /** Returns what tells the events for an agent that has just started from the other entries that it learns. */
    public EventInbox inbox(Node node) {
        return new EventInbox(node.self(), node.wallMillis(node.nowNanos()), this);
    }
}
