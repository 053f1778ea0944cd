package io.murmur.sidecar.feature.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnnouncementsTest {
    private final Troubles troubles = new Troubles();
    private final SplittableRandom random = new SplittableRandom(1);
    private final Announcements agent = new Announcements(troubles, () -> false, random);

    private Set<TroubleTag> tick(boolean full, int members) {
        if (full) {
            troubles.raise(Trouble.MEMORY, "full");
        } else {
            troubles.clear(Trouble.MEMORY, "not full");
        }
        return agent.tick(members, _ -> 0);
    }

    @Test
    void singleRejectionsSetNoTag() {
        for (int i = 0; i < 6; i++) {
            assertEquals(Set.of(), tick(i % 2 == 0, 3));
        }
    }

    @Test
    void aTagStaysUntilItsTroubleHasBeenGoneForAWhile() {
        tick(true, 3);
        for (int round = 0; round < 2; round++) {
            assertEquals(Set.of(TroubleTag.MEMORY), tick(true, 3));
            for (int i = 1; i < Announcements.HOLD_TICKS; i++) {
                assertEquals(Set.of(TroubleTag.MEMORY), tick(false, 3));
            }
        }
        assertEquals(Set.of(), tick(false, 3));
    }

    @Test
    void theOnlyFullAgentOfALargeSwarmAnnouncesItWithinSeconds() {
        for (int i = 0; i < 13; i++) {
            tick(true, 10_000);
        }
        assertEquals(Set.of(TroubleTag.MEMORY), tick(true, 10_000));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 100, 10_000})
    void fewAgentsAnnounceThatAllAreFull(int size) {
        troubles.raise(Trouble.MEMORY, "full");
        List<Announcements> all = Stream.generate(() -> new Announcements(troubles, () -> false, random))
                .limit(size)
                .toList();
        long holders = 0;
        for (int i = 0; i < 20; i++) {
            long seen = holders;
            holders = all.stream()
                    .filter(each -> !each.tick(size, _ -> seen).isEmpty())
                    .count();
        }
        assertTrue(holders >= TroubleTag.NAMED_MAX && holders < 20, holders + " tags");
    }
}
