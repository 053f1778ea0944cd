package io.murmur.sidecar.feature.service;

import io.murmur.config.Tags;
import io.murmur.hierarchical.query.facts.Where;
import io.murmur.protocol.event.Audience;
import io.murmur.protocol.event.EventInbox;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Zone;
import io.murmur.sidecar.host.node.Node;
import java.util.List;
import java.util.function.LongFunction;

/** Matches members' published tags against comma-separated conditions. */
public record TagMatcher(Services services) implements Audience.Tags {
    @Override
    public boolean match(Member member, String where) {
        try {
            return Where.all(Where.parseAll(where), services.tags(member.id()).values());
        } catch (IllegalArgumentException e) {
            return false; // another agent sent a malformed condition
        }
    }

    /** Returns the live members of a zone whose tags meet all conditions. */
    public static List<Member> members(Roster roster, Zone zone, List<Where> conditions, LongFunction<Tags> tags) {
        int depth = zone.depth();
        return roster.select(member -> member.status().live()
                && (depth == 0 || member.zone().shared(zone) == depth)
                && Where.all(conditions, tags.apply(member.id()).values()));
    }

    /** Returns an inbox that selects the events addressed to a newly started agent. */
    public EventInbox inbox(Node node) {
        return new EventInbox(node.self(), node.wallMillis(node.nowNanos()), this);
    }
}
