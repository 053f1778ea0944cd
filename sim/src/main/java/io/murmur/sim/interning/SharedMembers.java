package io.murmur.sim.interning;

import io.murmur.protocol.roster.Member;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Interns equal member records so that rosters share them. The table is direct-mapped and unsynchronised: an eviction
 * or a race leaves a duplicate, which costs memory but does not affect results.
 */
final class SharedMembers implements UnaryOperator<Member> {
    private static final int SLOTS_MAX = 1 << 22;

    private final @Nullable Member[] recent;

    /** Creates a table sized for the swarm. */
    SharedMembers(int agents) {
        recent = new Member[Math.min(SLOTS_MAX, 4 * Integer.highestOneBit(agents))];
    }

    @Override
    public Member apply(Member claim) {
        int slot = (int) claim.mark() & (recent.length - 1);
        Member known = recent[slot];
        if (known != null && known.equals(claim)) {
            return known;
        }
        recent[slot] = claim;
        return claim;
    }
}
