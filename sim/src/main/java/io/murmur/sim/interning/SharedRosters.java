package io.murmur.sim.interning;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import org.jspecify.annotations.Nullable;

/**
 * Caches recent roster changes, so that agents that apply the same change share the result. The table is direct-mapped
 * and unsynchronised: an eviction or a race builds a roster twice, which costs time but does not affect results.
 */
final class SharedRosters {
    private static final int SLOTS_MIN = 4_096;
    /** A group's members apply the same change within a round or two, so several agents can share a slot. */
    private static final int AGENTS_PER_SLOT = 8;

    private final @Nullable Change[] recent;
    private final @Nullable Roster[] shared;

    /** The marks of a roster and of a claim applied to it, and the resulting roster. */
    private record Change(long before, long claim, Roster after) {}

    /** Creates a table sized for the swarm. */
    SharedRosters(int agents) {
        recent = new Change[Math.max(SLOTS_MIN, Integer.highestOneBit(agents / AGENTS_PER_SLOT + 1))];
        shared = new Roster[2 * recent.length];
    }

    /** Returns the first of the equal rosters that agents have built, each in its own way. */
    Roster share(Roster roster) {
        int slot = (int) SplitMix64.mix(roster.mark()) & (shared.length - 1);
        Roster known = shared[slot];
        if (known != null && known.mark() == roster.mark()) {
            return known;
        }
        shared[slot] = roster;
        return roster;
    }

    Roster apply(Roster before, Member claim) {
        long mark = before.mark();
        long claimed = claim.mark();
        int slot = (int) SplitMix64.mix(mark ^ claimed) & (recent.length - 1);
        Change known = recent[slot];
        if (known != null && known.before == mark && known.claim == claimed) {
            return known.after;
        }
        Roster after = before.with(claim);
        recent[slot] = new Change(mark, claimed, after);
        return after;
    }
}
