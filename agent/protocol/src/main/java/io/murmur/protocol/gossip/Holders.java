package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import org.jspecify.annotations.Nullable;

/**
 * Orders the members for a value that is too large for eager fetches. Copies go to the first ones, and readers ask in
 * the same order, so they find a copy early.
 */
public final class Holders {
    private Holders() {}

    /** Returns a member's rank for a value: the XOR metric (Maymounkov and Mazières, "Kademlia", 2002). */
    public static long distance(long member, Hash content) {
        return member ^ content.prefix();
    }

    /**
     * Returns the live peer that follows a member, and the first after the last. Null if there is no peer.
     *
     * @param previous 0 for the first
     */
    static @Nullable Member next(AgentContext local, Hash content, long previous) {
        long start = previous == 0 ? Long.MIN_VALUE : distance(previous, content) + 1;
        Roster roster = local.roster();
        Member next = null;
        long least = 0;
        for (int slot = 0; slot < roster.slots(); slot++) {
            Member member = roster.at(slot);
            if (member != null && member.id() != local.id() && member.status().live()) {
                long steps = distance(member.id(), content) - start;
                if (next == null || Long.compareUnsigned(steps, least) < 0) {
                    next = member;
                    least = steps;
                }
            }
        }
        return next;
    }
}
