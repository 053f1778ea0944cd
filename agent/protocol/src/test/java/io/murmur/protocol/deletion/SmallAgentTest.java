package io.murmur.protocol.deletion;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Cases;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that an agent that is too small for its peers' entries concludes nothing from those that it has. */
class SmallAgentTest {
    /** The entries that a small agent writes, and that it has room for. */
    private static final int LIMIT = 194;

    private static final int ROOM = 400;

    private static State small() {
        return State.empty(new Limits(512, 16_384, LIMIT, Long.MAX_VALUE));
    }

    /** The large agents come first. */
    private static Swarm swarm(int large, int small) {
        Swarm swarm = new Swarm(Settings.lan(), 10L * large + small);
        Roster all = Roster.of(
                IntStream.range(0, large + small).mapToObj(Swarm::member).toList());
        for (int index = 0; index < large + small; index++) {
            swarm.add(all, index < large ? swarm.emptyState() : small(), List.of());
        }
        return swarm;
    }

    private static void put(Swarm swarm, int index, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            assertInstanceOf(Outcome.Written.class, swarm.put(index, prefix + i, "value"));
            swarm.run(MILLI);
        }
    }

    private static void delete(Swarm swarm, int index, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            assertInstanceOf(Outcome.Written.class, swarm.delete(index, prefix + i));
            swarm.run(MILLI);
        }
    }

    private static long count(Swarm swarm, int index, String prefix, int count) {
        return IntStream.range(0, count)
                .filter(i -> RejoinTest.read(swarm, index, prefix + i) != null)
                .count();
    }

    /** Waits for a condition, and runs a check ten times a second. */
    private static void await(Swarm swarm, BooleanSupplier condition, Runnable check) {
        for (int step = 0; step < 6_000 && !condition.getAsBoolean(); step++) {
            swarm.run(100 * MILLI);
            check.run();
        }
        assertTrue(condition.getAsBoolean());
    }

    @ParameterizedTest
    @Cases(
            quick = "1, 1, 0",
            more = {"2, 1, 0", "2, 1, 0.2", "1, 2, 0.05", "2, 3, 0"})
    void aShortAbsenceUndoesNoDeletionAndDiscardsNoLiveKey(int large, int small, double loss) {
        Swarm swarm = swarm(large, small);
        put(swarm, 0, "access/", 100);
        put(swarm, 0, "config/", 100);
        swarm.run(10 * SECOND);
        IntStream.range(large, large + small).forEach(swarm::crash);
        swarm.run(40 * SECOND);
        delete(swarm, 0, "access/", 100);
        delete(swarm, 0, "job/", 5 * ROOM);
        put(swarm, 0, "new/", 100);
        swarm.network().loss(loss);

        IntStream.range(large, large + small).forEach(index -> swarm.reboot(index, true, 0));

        await(swarm, swarm::agrees, () -> {
            assertEquals(0, count(swarm, 0, "access/", 100));
            IntStream.range(0, swarm.size()).forEach(each -> assertEquals(100, count(swarm, each, "config/", 100)));
        });
        assertEquals(100, count(swarm, large, "new/", 100));
    }

    /** They stay in sync with each other, so only the tombstones that arrive show what they have missed. */
    @Test
    void aShortPartitionUndoesNoDeletion() {
        Swarm swarm = swarm(2, 2);
        put(swarm, 0, "access/", 100);
        swarm.run(70 * SECOND);
        swarm.network().only((from, to) -> from < 2 == to < 2);
        delete(swarm, 0, "access/", 100);
        delete(swarm, 0, "job/", 5 * ROOM);
        swarm.run(120 * SECOND);

        swarm.network().heal();

        await(swarm, swarm::agrees, () -> assertEquals(0, count(swarm, 0, "access/", 100)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aNewcomerGetsPastTheTombstonesAndIsNotReadyUntilThen(int large) {
        Swarm swarm = swarm(large, 0);
        put(swarm, 0, "config/", 300);
        delete(swarm, 0, "job/", 5 * ROOM);

        int index = swarm.add(Roster.of(List.of(Swarm.member(large))), small(), List.of(Swarm.address(0)));

        await(swarm, () -> isReady(swarm, index), () -> {});
        assertEquals(300, count(swarm, index, "config/", 300));
        assertTrue(swarm.agent(index).sync().hasAllEntries());
    }

    @Test
    void anAgentThatLacksLiveKeysIsNeverComplete() {
        Swarm swarm = swarm(2, 1);
        put(swarm, 0, "config/", ROOM + 1);
        int newcomer = swarm.add(Roster.of(List.of(Swarm.member(3))), small(), List.of(Swarm.address(0)));
        swarm.run(SECOND);

        assertFalse(swarm.until(
                () -> swarm.agent(2).sync().hasAllEntries()
                        || swarm.agent(newcomer).sync().hasSynchronised(),
                200 * SECOND));
        assertTrue(swarm.agent(0).sync().hasAllEntries());
    }

    @Test
    void aValueDoesNotReturnAfterAnUpdateThatDidNotFitHasExpired() {
        Swarm swarm = swarm(1, 0);
        Roster all = Roster.of(List.of(Swarm.member(1)));
        swarm.add(all, State.empty(new Limits(512, 16_384, LIMIT, 2_000)), List.of(Swarm.address(0)));
        put(swarm, 0, "lease/", 1);
        swarm.run(5 * SECOND);
        Bytes key = Bytes.of(Swarm.bytes("lease/0"));
        EntryDraft.Value value = new EntryDraft.Value(Bytes.of(new byte[10_000]));
        EntryDraft draft = new EntryDraft(key, value, Scope.SWARM, new Lifetime(300_000, false));
        swarm.act(0, agent -> assertInstanceOf(Outcome.Written.class, agent.write(swarm.nowNanos(), draft)));
        delete(swarm, 0, "job/", 200);
        capacity(swarm, 200);
        swarm.run(290 * SECOND);
        assertTrue(swarm.agent(0).state().watermark() > 0);

        swarm.run(200 * SECOND);

        assertTrue(swarm.agrees());
        assertEquals(0, count(swarm, 0, "lease/", 1));
    }

    /** The deleted keys and the new ones do not fit together. */
    @Test
    void aFullAgentDiscardsOnlyDeletedKeys() {
        Swarm swarm = swarm(2, 1);
        put(swarm, 0, "config/", 50);
        put(swarm, 0, "monday/", 300);
        swarm.run(70 * SECOND);
        swarm.network().only((from, to) -> from != 2 && to != 2);
        swarm.run(30 * SECOND);
        swarm.act(0, agent -> agent.dismiss(swarm.nowNanos(), Swarm.member(2).id()));
        capacity(swarm, ROOM);
        delete(swarm, 0, "monday/", 300);
        for (int part = 0; part < 30; part++) {
            await(swarm, () -> swarm.agent(0).state().size() <= ROOM - 10, () -> {});
            put(swarm, 0, "tuesday/" + part + "/", 10);
        }
        swarm.run(100 * SECOND);

        swarm.network().heal();

        await(swarm, swarm::agrees, () -> assertEquals(50, count(swarm, 2, "config/", 50)));
        assertEquals(0, count(swarm, 2, "monday/", 300));
        assertTrue(RejoinTest.discarded(swarm).stream()
                .allMatch(entry -> entry.keyText().startsWith("monday/")));
    }

    @Test
    void writersStopAtTheCapacityAndBothSidesOfAPartitionFit() {
        Swarm swarm = swarm(2, 2);
        capacity(swarm, LIMIT);
        swarm.network().only((from, to) -> from % 2 == to % 2);
        put(swarm, 0, "even/", LIMIT);
        put(swarm, 1, "odd/", LIMIT);
        assertEquals(new Outcome.Rejected(WriteRejection.FULL), swarm.put(0, "more", "value"));

        swarm.network().heal();

        await(swarm, swarm::agrees, () -> assertTrue(isReady(swarm, 2) && isReady(swarm, 3)));
        assertEquals(2 * LIMIT, swarm.agent(3).state().size());
        delete(swarm, 3, "even/", 1);
        assertEquals(new Outcome.Rejected(WriteRejection.FULL), swarm.delete(3, "absent"));
    }

    /** The tombstones are few, or the values alone leave no room. */
    @ParameterizedTest
    @CsvSource({"370, 20", "390, 100", "1000, 1000"})
    void theHorizonStaysWhereCollectingWouldFreeNoRoom(int values, int deletions) {
        Swarm swarm = swarm(2, 1);
        put(swarm, 0, "config/", values);
        delete(swarm, 0, "job/", deletions);

        assertFalse(swarm.until(() -> swarm.agent(0).state().watermark() > 0, 200 * SECOND));
    }

    /** Three sides of a partition have written more than fits anywhere, so no two agents match. */
    private static Swarm allIncomplete() {
        Swarm swarm = swarm(0, 3);
        swarm.network().only((_, _) -> false);
        IntStream.range(0, 3).forEach(index -> put(swarm, index, "own/" + index + "/", LIMIT));
        swarm.network().heal();
        swarm.run(100 * SECOND);
        assertFalse(IntStream.range(0, 3).anyMatch(index -> isReady(swarm, index)));
        return swarm;
    }

    @Test
    void aLargerAgentGetsTheKeysOfAllAndCollectsForThem() {
        Swarm swarm = allIncomplete();
        delete(swarm, 0, "own/0/", LIMIT);
        delete(swarm, 1, "own/1/", LIMIT);
        assertFalse(swarm.until(() -> swarm.agent(0).state().watermark() > 0, 200 * SECOND));

        int large = swarm.join(0);

        await(swarm, () -> isReady(swarm, large) && count(swarm, large, "own/2/", LIMIT) == LIMIT, () -> {});
        await(swarm, () -> swarm.agrees() && IntStream.range(0, 3).allMatch(index -> isReady(swarm, index)), () -> {});
        assertEquals(LIMIT, count(swarm, 0, "own/2/", LIMIT));
        assertEquals(0, count(swarm, 2, "own/0/", LIMIT));
    }

    @Test
    void anIncompleteAgentThatRestartsWithMoreRoomRecoversAmongIncompletePeers() {
        Swarm swarm = allIncomplete();

        swarm.reboot(
                0,
                swarm.emptyState().join(swarm.agent(0).state()),
                swarm.agent(0).lastVersion(),
                1);

        await(swarm, () -> isReady(swarm, 0), () -> {});
        assertEquals(3 * LIMIT, swarm.agent(0).state().size());
    }

    private static boolean isReady(Swarm swarm, int index) {
        return swarm.agent(index).sync().isReady();
    }

    private static void capacity(Swarm swarm, int entries) {
        Limits capacity = new Limits(512, 16_384, entries, Long.MAX_VALUE);
        swarm.running().forEach(agent -> agent.capacity(swarm.nowNanos(), capacity));
    }
}
