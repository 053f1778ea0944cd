package io.murmur.protocol.host;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import org.jspecify.annotations.Nullable;

/** Draws a live member other than the agent itself. */
final class RandomPeer {
    private static final int DRAWS_MAX = 64;

    private RandomPeer() {}

    static @Nullable Member of(Roster roster, long self, SeededRandom random) {
        for (int attempt = 0; attempt < DRAWS_MAX; attempt++) {
            Member member = roster.draw(random.nextLong());
            if (isPeer(member, self)) {
                return member;
            }
        }
        // after a partition, random draws may hit only dead members
        int slots = roster.slots();
        int first = random.nextInt(slots);
        for (int i = 0; i < slots; i++) {
            Member member = roster.at((first + i) % slots);
            if (isPeer(member, self)) {
                return member;
            }
        }
        return null;
    }

    private static boolean isPeer(@Nullable Member member, long self) {
        return member != null && member.id() != self && member.status().live();
    }
}
