package io.murmur.sim.engine;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the latest changes of rosters, so that agents that learn the same share the result. A change may be forgotten for
 * another one, and threads may miss each other's. Then a roster is made twice, which costs time and changes nothing.
 */
final class SharedRosters {
    private static final int PLACES_MIN = 4_096;
    /** The members of a group learn the same within a round or two. So for several agents one place is enough. */
    private static final int AGENTS_PER_PLACE = 8;

    private final @Nullable Change[] recent;

    /** A roster and a claim that changed it, by their marks, and the outcome. */
    private record Change(long before, long claim, Roster after) {}

    /** Makes a table for a swarm of so many agents. */
    SharedRosters(int agents) {
        recent = new Change[Math.max(PLACES_MIN, Integer.highestOneBit(agents / AGENTS_PER_PLACE + 1))];
    }

    Roster apply(Roster before, Member claim) {
        long mark = before.mark();
        long claimed = claim.mark();
        int place = (int) SplitMix64.mix(mark ^ claimed) & (recent.length - 1);
        Change known = recent[place];
        if (known != null && known.before == mark && known.claim == claimed) {
            return known.after;
        }
        Roster after = before.with(claim);
        recent[place] = new Change(mark, claimed, after);
        return after;
    }
}
