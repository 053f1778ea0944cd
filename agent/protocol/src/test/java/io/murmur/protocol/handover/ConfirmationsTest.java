package io.murmur.protocol.handover;

import static io.murmur.protocol.handover.Confirmations.TIMEOUT_NANOS;
import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.handover.HandedOver.Obstacle;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.RecordingHost.Disk;
import io.murmur.protocol.testing.Swarm;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;

/** A write is confirmed once enough lasting agents have saved it, and no sooner. */
class ConfirmationsTest {
    private static final Disk FAST = new Disk(MILLI, true);
    private static final Disk SLOW = new Disk(700 * MILLI, true);
    private static final Disk FULL = new Disk(MILLI, false);
    private static final Disk HANGING = new Disk(3_600 * SECOND, true);

    private static Swarm swarm(long seed, Disk... disks) {
        Swarm swarm = Swarm.of(disks.length, Settings.lan(), seed);
        IntStream.range(0, disks.length).forEach(index -> swarm.host(index).disk(disks[index]));
        return swarm;
    }

    private static int job(Swarm swarm) {
        int job = swarm.joinEphemeral(0);
        swarm.run(5 * SECOND);
        return job;
    }

    private static Entry put(Swarm swarm, int agent, String key, int length) {
        return ((Outcome.Written) swarm.put(agent, key, new byte[length])).entry();
    }

    private static long saved(Swarm swarm, Entry entry) {
        return IntStream.range(0, swarm.size())
                .filter(index -> swarm.hasSaved(index, entry))
                .count();
    }

    private static Obstacle acknowledge(Swarm swarm, int agent, Entry entry) {
        return swarm.confirm(agent, entry, 1, TIMEOUT_NANOS).obstacle();
    }

    @Property(tries = 25)
    void noCopyIsCountedBeforeItIsSaved(@ForAll long seed, @ForAll @DoubleRange(min = 0, max = 0.2) double loss) {
        Random random = new Random(seed);
        List<Disk> kinds = List.of(FAST, FAST, SLOW, FULL, HANGING);
        Disk[] disks = random.ints(5, 0, kinds.size()).mapToObj(kinds::get).toArray(Disk[]::new);
        Swarm swarm = swarm(seed, disks);
        int job = job(swarm);
        swarm.network().loss(loss).latency(MILLI, 30 * MILLI);
        for (int i = 0; i < 12; i++) {
            int writer = random.nextInt(swarm.size());
            int wanted = 1 + random.nextInt(4);
            Entry entry = put(swarm, writer, "key/" + i % 3, random.nextInt(3_000));

            Confirmed result = swarm.confirm(writer, entry, wanted, TIMEOUT_NANOS);

            int inMemory = writer == job && wanted > 1 ? 1 : 0;
            assertTrue(result.copies() <= saved(swarm, entry) + inMemory, result::toString);
            assertEquals(result.obstacle() == Obstacle.NONE, result.copies() == wanted);
        }
    }

    @Property(tries = 10)
    void oneWorkingDiskLetsEveryAgentWrite(@ForAll long seed) {
        Swarm swarm = swarm(seed, FULL, HANGING, FULL, FAST);
        job(swarm);
        for (int writer = 0; writer < swarm.size(); writer++) {
            Entry entry = put(swarm, writer, "key", 100);
            assertEquals(Obstacle.NONE, acknowledge(swarm, writer, entry));
            assertTrue(swarm.hasSaved(3, entry));
        }
    }

    @Example
    void anAgentWithAWorkingDiskWaitsForNoPeer() {
        Swarm swarm = swarm(1, FAST, FAST);
        swarm.network().only((_, _) -> false);
        long start = swarm.nowNanos();

        assertEquals(Obstacle.NONE, acknowledge(swarm, 0, put(swarm, 0, "key", 100)));
        assertEquals(FAST.latencyNanos(), swarm.nowNanos() - start);
    }

    @Example
    void aJobWaitsForOneSaveAndTwoRoundTripsAtMost() {
        Swarm swarm = swarm(1, FAST, FAST, FAST);
        int job = job(swarm);
        swarm.network().latency(10 * MILLI, 10 * MILLI);
        for (int i = 0; i < 20; i++) {
            long start = swarm.nowNanos();
            assertEquals(Obstacle.NONE, acknowledge(swarm, job, put(swarm, job, "key/" + i, 100)));
            assertTrue(swarm.nowNanos() - start <= 50 * MILLI);
        }
    }

    @Example
    void aPeerWithASlowDiskConfirmsAlthoughEachRequestTimesOut() {
        Swarm swarm = swarm(1, SLOW);
        int job = job(swarm);

        assertEquals(Obstacle.NONE, acknowledge(swarm, job, put(swarm, job, "key", 100)));
    }

    @Property(tries = 10)
    void aJobsWritesSucceedWhileItsServersCrashInTurn(@ForAll long seed) {
        Swarm swarm = swarm(seed, FAST, FAST, FAST);
        int job = job(swarm);
        for (int server = 0; server < 2; server++) {
            assertEquals(Obstacle.NONE, acknowledge(swarm, job, put(swarm, job, "before", 100)));
            swarm.crash(server);
            assertEquals(Obstacle.NONE, acknowledge(swarm, job, put(swarm, job, "after", 100)));
        }
    }

    @Example
    void aJobsLargeValueIsConfirmedWithItsBytes() {
        Swarm swarm = swarm(1, FAST);
        int job = job(swarm);
        for (int length : new int[] {100_000, (1 << 20) + 1}) {
            Entry entry = swarm.putLarge(job, "model", length);
            assertEquals(Obstacle.NONE, acknowledge(swarm, job, entry));
            assertTrue(swarm.stores(0, entry));
        }
    }

    @Example
    void aWriteFailsAtOnceIfNoDiskWorks() {
        Swarm swarm = swarm(1, FULL);
        long start = swarm.nowNanos();
        assertEquals(Obstacle.PEERS_LEFT, acknowledge(swarm, 0, put(swarm, 0, "alone", 100)));
        assertEquals(FULL.latencyNanos(), swarm.nowNanos() - start);

        int job = job(swarm);
        start = swarm.nowNanos();
        assertEquals(Obstacle.FULL, acknowledge(swarm, job, put(swarm, job, "key", 100)));
        assertTrue(swarm.nowNanos() - start < SECOND / 5);
    }

    @Example
    void aKeyOfScopeAgentNeedsItsOwnDisk() {
        Swarm swarm = swarm(1, FULL, FAST);
        Entry entry = ((Outcome.Written) swarm.put(0, "key", new byte[1], Scope.AGENT)).entry();

        assertEquals(Obstacle.PEERS_LEFT, acknowledge(swarm, 0, entry));
    }

    @Example
    void aCutOffJobsWriteFailsAndIsSavedAfterTheHeal() {
        Swarm swarm = swarm(1, FAST);
        int job = job(swarm);
        job(swarm);
        swarm.network().only((from, to) -> from != 0 && to != 0);
        Entry entry = put(swarm, job, "key", 100);

        assertEquals(Obstacle.UNREACHABLE, acknowledge(swarm, job, entry));
        assertFalse(swarm.hasSaved(0, entry));
        swarm.network().heal();
        assertTrue(swarm.until(() -> swarm.hasSaved(0, entry), 3 * SECOND));
    }

    @Example
    void aJobThatHasNotJoinedAcknowledgesNothing() {
        Swarm swarm = swarm(1, FAST);
        swarm.network().only((_, _) -> false);
        int job = job(swarm);

        assertEquals(Obstacle.UNREACHABLE, acknowledge(swarm, job, put(swarm, job, "key", 100)));
    }

    @Example
    void agentsWithoutDisksCountTheirMemory() {
        Swarm swarm = Swarm.of(5, Settings.lan(), 1);
        long start = swarm.nowNanos();
        assertEquals(Obstacle.NONE, acknowledge(swarm, 0, put(swarm, 0, "key", 100)));
        assertEquals(start, swarm.nowNanos());

        for (int length : new int[] {0, 100, 5_000}) {
            Entry entry = put(swarm, 0, "key/" + length, length);
            assertEquals(5, swarm.confirm(0, entry, 5, SECOND).copies());
            assertTrue(IntStream.range(0, 5).allMatch(index -> swarm.stores(index, entry)));
        }
    }

    @Example
    void copiesReportHowManyWereReached() {
        Swarm swarm = swarm(1, FAST, FAST, FAST, FULL, FAST);
        swarm.network().only((from, to) -> from < 4 && to < 4);

        assertEquals(3, swarm.confirm(0, put(swarm, 0, "key", 100), 5, SECOND).copies());
        assertEquals(3, swarm.confirm(3, put(swarm, 3, "key", 100), 4, SECOND).copies());
    }

    @Example
    void aLaterEntryForTheSameKeyCounts() {
        Swarm swarm = swarm(1, FAST, FAST, FAST);
        Entry entry = put(swarm, 0, "key", 100);
        swarm.run(SECOND);
        swarm.delete(2, "key");
        swarm.run(SECOND);

        assertEquals(3, swarm.confirm(0, entry, 3, SECOND).copies());
    }

    @Example
    void allWritesOfAnAgentWhoseDiskFailsAreSavedByAPeer() {
        Swarm swarm = swarm(1, FULL, FAST);
        swarm.network().only((_, _) -> false);
        List<Entry> entries = IntStream.range(0, 100)
                .mapToObj(i -> put(swarm, 0, "key/" + i, 10))
                .toList();
        swarm.run(SECOND);
        swarm.network().heal();

        swarm.act(0, agent -> agent.confirmations(swarm.nowNanos()).confirmAll(1));

        assertTrue(swarm.until(() -> swarm.history().count(Confirmed.class, _ -> true) > 0, SECOND));
        assertEquals(
                List.of(new Confirmed(1, 1, Obstacle.NONE)),
                swarm.history().events(Confirmed.class).toList());
        assertTrue(entries.stream().allMatch(entry -> swarm.hasSaved(1, entry)));
    }
}
