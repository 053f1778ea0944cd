package io.murmur.protocol.handover;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.handover.HandedOver.Obstacle;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.RecordingHost.Disk;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.IntRange;

/** A leaving agent stops once a peer that stays has its entries and values, or reports what is at risk. */
class HandoverTest {
    private static final long DRAIN_NANOS = 60 * SECOND;
    private static final long LEAVE_NANOS = Settings.lan().leaveNanos();
    private static final int ON_DEMAND = (1 << 20) + 1;

    private static Entry put(Swarm swarm, int agent, String key) {
        return ((Outcome.Written) swarm.put(agent, key, "value")).entry();
    }

    private static void leave(Swarm swarm, int... agents) {
        IntStream.of(agents).forEach(index -> swarm.act(index, agent -> agent.leave(swarm.nowNanos(), DRAIN_NANOS)));
    }

    private static boolean stopWithin(Swarm swarm, long nanos, int... agents) {
        return swarm.until(
                () -> IntStream.of(agents).allMatch(index -> swarm.agent(index).lifecycle() == Lifecycle.LEFT), nanos);
    }

    private static List<HandedOver> reports(Swarm swarm) {
        return swarm.history().events(HandedOver.class).toList();
    }

    private static void assertNothingAtRisk(Swarm swarm, int leavers) {
        assertEquals(leavers, reports(swarm).size());
        reports(swarm).forEach(report -> assertEquals(List.of(), report.atRisk()));
    }

    @Property(tries = 12)
    void agentsThatLeaveTogetherLoseNoWrite(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 3) int leavers,
            @ForAll @IntRange(min = 1, max = 3) int stayers,
            @ForAll @DoubleRange(min = 0, max = 0.1) double loss) {
        Swarm swarm = Swarm.of(leavers + stayers, Settings.lan(), seed);
        swarm.network().loss(loss).latency(MILLI, 20 * MILLI);
        int[] leaving = IntStream.range(0, leavers).toArray();
        List<Entry> entries = new ArrayList<>();
        for (int agent : leaving) {
            IntStream.range(0, 60).forEach(i -> entries.add(put(swarm, agent, agent + "/small/" + i)));
            IntStream.range(0, 10).forEach(i -> entries.add(swarm.putLarge(agent, agent + "/large/" + i, 40_000)));
        }

        leave(swarm, leaving);

        assertTrue(stopWithin(swarm, DRAIN_NANOS, leaving));
        assertNothingAtRisk(swarm, leavers);
        for (Entry entry : entries) {
            assertTrue(IntStream.range(leavers, swarm.size()).anyMatch(i -> swarm.stores(i, entry)), entry::toString);
        }
    }

    @Example
    void aPeerThatIsLeavingConfirmsNothingEvenIfItsDepartureIsUnknown() {
        Swarm swarm = Swarm.of(3, Settings.lan(), 1);
        swarm.network().only((from, to) -> from != 2 && to != 2);
        Entry entry = put(swarm, 0, "key");
        swarm.run(300 * MILLI);
        assertTrue(swarm.stores(1, entry));

        leave(swarm, 0, 1);
        swarm.run(2 * SECOND);
        swarm.network().heal();

        assertTrue(stopWithin(swarm, 3 * SECOND, 0, 1));
        assertNothingAtRisk(swarm, 2);
        assertTrue(swarm.stores(2, entry));
    }

    @Example
    void withNothingNewItStopsAfterTheLeavePeriodDespiteOtherWriters() {
        Swarm swarm = Swarm.of(4, Settings.lan(), 1);
        IntStream.range(0, 2_000).forEach(i -> put(swarm, i % 4, "key/" + i));
        swarm.putLarge(0, "prompt", 50_000);
        swarm.run(10 * SECOND);

        leave(swarm, 0);
        for (long waited = 0; waited <= LEAVE_NANOS; waited += MILLI) {
            put(swarm, 1, "stream/" + waited);
            swarm.run(MILLI);
        }

        assertEquals(Lifecycle.LEFT, swarm.agent(0).lifecycle());
        assertNothingAtRisk(swarm, 1);
    }

    @Example
    void aValueAboveTheEagerLimitStaysReadableWhileEveryAgentIsReplacedTwice() {
        Swarm swarm = Swarm.of(30, Settings.lan(), 1);
        Entry entry = swarm.putLarge(0, "model", ON_DEMAND);

        for (int old = 0; old < 60; old++) {
            swarm.join(swarm.size() - 1);
            swarm.run(SECOND);
            leave(swarm, old);
            assertTrue(stopWithin(swarm, 5 * SECOND, old));
        }

        assertNothingAtRisk(swarm, 60);
        assertEquals(
                1, IntStream.range(60, 90).filter(i -> swarm.stores(i, entry)).count());
        int reader = swarm.stores(60, entry) ? 61 : 60;
        swarm.act(reader, agent -> assertTrue(agent.fetch(swarm.nowNanos(), entry)));
        assertTrue(swarm.until(() -> swarm.stores(reader, entry), 2 * SECOND));
    }

    @Example
    void aValueGoesToThePeerThatHasRoom() {
        Swarm swarm = Swarm.of(5, Settings.lan(), 1);
        IntStream.of(1, 2, 4).forEach(full -> swarm.host(full).limitContents(0));
        Entry entry = swarm.putLarge(0, "model", ON_DEMAND);

        leave(swarm, 0);

        assertTrue(stopWithin(swarm, 5 * SECOND, 0));
        assertNothingAtRisk(swarm, 1);
        assertTrue(swarm.stores(3, entry));
    }

    @Example
    void aValueThatFitsNowhereIsAtRisk() {
        Swarm swarm = Swarm.of(2, Settings.lan(), 1);
        swarm.host(1).limitContents(0);
        Entry entry = swarm.putLarge(0, "prompt", 50_000);
        put(swarm, 0, "small");

        leave(swarm, 0);

        assertTrue(stopWithin(swarm, SECOND, 0));
        assertEquals(List.of(new HandedOver(List.of(entry), Obstacle.FULL)), reports(swarm));
    }

    @Example
    void anAgentWithUnsentWritesOutwaitsAPartition() {
        Swarm swarm = Swarm.of(3, Settings.lan(), 1);
        swarm.network().only((from, to) -> from != 0 && to != 0);
        swarm.run(30 * SECOND);
        Entry entry = put(swarm, 0, "key");

        leave(swarm, 0);
        assertFalse(stopWithin(swarm, 40 * SECOND, 0));
        swarm.network().heal();

        assertTrue(stopWithin(swarm, 2 * SECOND, 0));
        assertNothingAtRisk(swarm, 1);
        assertTrue(swarm.stores(1, entry) || swarm.stores(2, entry));
    }

    @Example
    void anAgentThatHasNotJoinedYetHandsOverToItsSeed() {
        Swarm swarm = Swarm.of(2, Settings.lan(), 1);
        swarm.network().only((from, _) -> from != 2);
        int job = swarm.join(0);
        Entry entry = swarm.putLarge(job, "result", 50_000);

        leave(swarm, job);
        swarm.run(SECOND);
        swarm.network().heal();

        assertTrue(stopWithin(swarm, SECOND, job));
        assertNothingAtRisk(swarm, 1);
        assertTrue(swarm.stores(0, entry));
    }

    @Example
    void theHeirOfAValueAboveTheEagerLimitOutwaitsAPartition() {
        Swarm swarm = Swarm.of(2, Settings.lan(), 1);
        Entry entry = swarm.putLarge(0, "model", ON_DEMAND);
        leave(swarm, 0);
        assertTrue(stopWithin(swarm, 5 * SECOND, 0));
        int newcomer = swarm.join(1);
        swarm.run(5 * SECOND);
        swarm.network().only((_, _) -> false);

        leave(swarm, 1);
        swarm.run(20 * SECOND);
        swarm.network().heal();

        assertTrue(stopWithin(swarm, 5 * SECOND, 1));
        assertTrue(swarm.stores(newcomer, entry));
    }

    @Property(tries = 8)
    void aJobReportsItsWriteWhenOnlyJobsRemain(@ForAll long seed, @ForAll boolean graceful) {
        Swarm swarm = Swarm.of(1, Settings.lan(), seed);
        int job = swarm.joinEphemeral(0);
        swarm.joinEphemeral(0);
        put(swarm, 0, "of the server");
        swarm.run(5 * SECOND);
        if (graceful) {
            leave(swarm, 0);
        } else {
            swarm.crash(0);
        }
        swarm.run(15 * SECOND);
        Entry entry = put(swarm, job, "key");
        assertEquals(1, swarm.confirm(job, entry, 2, 2 * SECOND).copies());

        leave(swarm, job);

        assertTrue(stopWithin(swarm, DRAIN_NANOS + SECOND, job));
        assertEquals(
                new HandedOver(List.of(entry), Obstacle.UNREACHABLE),
                reports(swarm).getLast());
    }

    @Property(tries = 8)
    void aCutOffJobReportsNeitherConfirmedWritesNorThoseOfOthers(@ForAll long seed) {
        Swarm swarm = Swarm.of(1, Settings.lan(), seed);
        int job = IntStream.range(0, 20).map(_ -> swarm.joinEphemeral(0)).max().orElseThrow();
        swarm.run(10 * SECOND);
        put(swarm, 0, "of the server");
        put(swarm, job, "key");
        swarm.run(2 * SECOND);
        swarm.network().only((from, to) -> from != job && to != job);

        leave(swarm, job);

        assertTrue(stopWithin(swarm, 15 * SECOND, job));
        assertEquals(List.of(HandedOver.COMPLETE), reports(swarm));
    }

    @Example
    void itGivesUpAtTheDeadline() {
        Swarm swarm = Swarm.of(2, Settings.lan(), 1);
        swarm.network().only((_, _) -> false);
        Entry entry = put(swarm, 0, "key");

        leave(swarm, 0);

        assertTrue(stopWithin(swarm, DRAIN_NANOS + SECOND / 2, 0));
        assertEquals(List.of(new HandedOver(List.of(entry), Obstacle.UNREACHABLE)), reports(swarm));
    }

    @Example
    void itDoesNotWaitForTheDeadWithWritesThatTheyHad() {
        Swarm swarm = Swarm.of(2, Settings.lan(), 1);
        Entry entry = swarm.putLarge(0, "prompt", 50_000);
        swarm.run(5 * SECOND);
        swarm.crash(1);
        swarm.run(30 * SECOND);

        leave(swarm, 0);

        assertTrue(stopWithin(swarm, LEAVE_NANOS, 0));
        assertEquals(List.of(new HandedOver(List.of(entry), Obstacle.UNREACHABLE)), reports(swarm));
    }

    @Example
    void aPeerWhoseDiskFailsConfirmsNothing() {
        Swarm swarm = Swarm.of(2, Settings.lan(), 1);
        swarm.host(1).disk(new Disk(MILLI, false));
        Entry entry = put(swarm, 0, "key");
        swarm.run(SECOND);

        leave(swarm, 0);

        assertTrue(stopWithin(swarm, SECOND, 0));
        assertEquals(List.of(new HandedOver(List.of(entry), Obstacle.FULL)), reports(swarm));
    }

    @Property(tries = 8)
    void aJobReportsWhatItHasNotDeliveredAlthoughItKeepsReceiving(@ForAll long seed) {
        Swarm swarm = Swarm.of(1, Settings.lan(), seed);
        int job = swarm.joinEphemeral(0);
        swarm.run(5 * SECOND);
        swarm.rewriting((from, _, bytes) -> from == job && bytes.length() > 500 ? Bytes.NONE : bytes);
        Entry entry = ((Outcome.Written) swarm.put(job, "key", new byte[7_000])).entry();
        for (int i = 0; i < 25; i++) {
            put(swarm, 0, "stream");
            swarm.run(SECOND / 5);
        }
        swarm.network().only((_, _) -> false);

        leave(swarm, job);

        assertTrue(stopWithin(swarm, DRAIN_NANOS + SECOND, job));
        assertEquals(List.of(new HandedOver(List.of(entry), Obstacle.UNREACHABLE)), reports(swarm));
    }

    @Example
    void aSwarmThatStopsAsAWholeDoesNotWaitAndFailsOnlyWhereAWriteWasNeverSent() {
        Swarm swarm = Swarm.of(8, Settings.lan(), 1);
        put(swarm, 1, "shared");
        swarm.run(SECOND);
        swarm.putLarge(0, "model", ON_DEMAND);
        int[] all = IntStream.range(0, 8).toArray();

        leave(swarm, all);

        assertTrue(stopWithin(swarm, LEAVE_NANOS, all));
        assertEquals(
                List.of(Obstacle.PEERS_LEFT),
                reports(swarm).stream()
                        .filter(HandedOver::failed)
                        .map(HandedOver::obstacle)
                        .toList());
    }
}
