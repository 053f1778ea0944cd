package io.murmur.hierarchical.tree.election;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Chaos;
import io.murmur.hierarchical.testing.Group;
import io.murmur.hierarchical.testing.Node;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.testing.Campaign;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * At most one lease holder at a time, under suspends, process pauses and forward clock jumps, mostly of leaders. The
 * checker tests every member as it wakes, and reports the seed of a failing run.
 */
class ElectionSleepScenarioTest {
    private static final int TIMES = 10;

    @Test
    void neverHasTwoLeadersInAThousandSleepsStepsAndPauses() {
        assertTrue(disturb(0, 100) > 500, "too few leases");
    }

    @Test
    @Tag("campaign")
    void neverHasTwoLeadersInAHundredThousandSleepsStepsAndPauses() {
        int runs = Campaign.runs(10_000);
        assertTrue(disturb(100, 100 + runs) > 5L * runs, "too few leases");
    }

    /** Returns the number of leases acquired. */
    private static long disturb(long from, long to) {
        long leases = 0;
        for (long seed = from; seed < to; seed++) {
            Group group = Chaos.group(seed);
            for (int i = 0; i < TIMES; i++) {
                group.runFor(Group.SECOND + (long) (group.random().nextDouble() * 3 * Group.SECOND));
                disturb(group);
            }
            boolean led = group.runUntil(() -> group.leader().isPresent(), 10 * Group.SECOND);
            assertTrue(led, "seed " + seed + ": no leader after all members woke");
            leases += group.checker().leases();
        }
        return leases;
    }

    private static void disturb(Group group) {
        SeededRandom random = group.random();
        Node any = group.nodes().get(random.nextInt(group.nodes().size()));
        Node victim = random.nextInt(4) == 0 ? any : group.leader().orElse(any);
        long nanos = (long) (random.nextDouble() * random.nextDouble() * 5 * Group.SECOND);
        switch (random.nextInt(3)) {
            case 0 -> victim.pause(nanos, true);
            case 1 -> victim.pause(nanos, false);
            default -> victim.jump(nanos);
        }
    }
}
