package io.murmur.hierarchical.tree.election;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Group;
import io.murmur.hierarchical.testing.Links;
import io.murmur.protocol.host.SeededRandom;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failover time, in virtual time, on a local network with up to 10 % clock drift. */
class ElectionSpeedScenarioTest {
    private static final long MEDIAN_NANOS_MAX = 1_300 * Links.MILLI;
    private static final long TAIL_NANOS_MAX = 2_000 * Links.MILLI;
    private static final long CANDIDACY_NANOS_MAX = 200 * Links.MILLI;

    private record Outage(long knownNanos, long candidacyNanos, int busiest) {}

    @Test
    void tenMembersKnowTheirNewLeaderInAboutASecond() {
        measure(10, 100);
    }

    @Test
    @Tag("campaign")
    void tenMembersFailOverInTimeInAThousandRuns() {
        measure(10, 1_000);
    }

    @Test
    @Tag("campaign")
    void fiftyMembersFailOverInTimeInAThousandRuns() {
        measure(50, 1_000);
    }

    @Test
    @Tag("campaign")
    void aHundredMembersFailOverInTimeInAThousandRuns() {
        measure(100, 1_000);
    }

    /** The campaign uses up the send limit, which delays some heartbeats of the first round. */
    @Test
    @Tag("campaign")
    void aFullGroupFailsOverInTimeInAThousandRuns() {
        measure(128, 1_000, MEDIAN_NANOS_MAX + 200 * Links.MILLI);
    }

    private static void measure(int size, int runs) {
        measure(size, runs, MEDIAN_NANOS_MAX);
    }

    private static void measure(int size, int runs, long medianNanosMax) {
        long[] known = new long[runs];
        long[] candidacies = new long[runs];
        int busiest = 0;
        for (int run = 0; run < runs; run++) {
            Outage outage = outage(run, size);
            known[run] = outage.knownNanos;
            candidacies[run] = outage.candidacyNanos;
            busiest = Math.max(busiest, outage.busiest);
        }
        Arrays.sort(known);
        Arrays.sort(candidacies);
        String figures = String.format(
                "%d members, %d runs: killed to known by all, ms: median %d, 99th %d, most %d; candidacy, ms: median %.1f,"
                        + " most %.1f; most datagrams of one in 200 ms: %d",
                size,
                runs,
                known[runs / 2] / Links.MILLI,
                known[runs * 99 / 100] / Links.MILLI,
                known[runs - 1] / Links.MILLI,
                candidacies[runs / 2] / (double) Links.MILLI,
                candidacies[runs - 1] / (double) Links.MILLI,
                busiest);
        System.out.println(figures);
        assertTrue(known[runs / 2] <= medianNanosMax && known[runs * 99 / 100] <= TAIL_NANOS_MAX, figures);
        assertTrue(candidacies[runs * 99 / 100] <= CANDIDACY_NANOS_MAX, figures);
    }

    private static Outage outage(long seed, int size) {
        SeededRandom random = new SeededRandom(seed);
        Group group = new Group(
                seed,
                size,
                Group.Traits.of(_ -> 50, id -> 0.9 + 0.2 * new SeededRandom(seed * 1_000 + id).nextDouble()));
        assertTrue(group.runUntil(group::agrees, 4 * Group.SECOND), "seed " + seed);
        // a retry in the founding election doubles the lease for 5 s
        group.runFor((long) (Group.SECOND * (7 + random.nextDouble())));
        group.nodes().forEach(node -> node.events.clear());
        long killedNanos = group.nowNanos();
        group.leader().orElseThrow().crash();
        assertTrue(group.runUntil(group::agrees, 10 * Group.SECOND), "seed " + seed);
        long candidacyNanos = group.leader().orElseThrow().events.stream()
                .filter(event -> event instanceof ElectionEvent.BecameLeader)
                .mapToLong(event -> ((ElectionEvent.BecameLeader) event).candidacyNanos())
                .max()
                .orElseThrow();
        return new Outage(group.nowNanos() - killedNanos, candidacyNanos, group.busiest());
    }
}
