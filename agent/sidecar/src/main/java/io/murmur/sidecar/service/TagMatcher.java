package io.murmur.sidecar.service;

import io.murmur.protocol.event.Audience;
import io.murmur.protocol.event.EventInbox;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.node.Node;

/** Matches members' published tags against comma-separated conditions. */
public record TagMatcher(Services services) implements Audience.Tags {
    @Override
    public boolean match(Member member, String where) {
        try {
            return Where.all(Where.parseAll(where), services.tags(member.id()));
        } catch (IllegalArgumentException e) {
            return false; // another agent sent a malformed condition
        }
    }

    /** Returns an inbox that selects the events addressed to a newly started agent. */
    public EventInbox inbox(Node node) {
        return new EventInbox(node.self(), node.wallMillis(node.nowNanos()), this);
    }
}
