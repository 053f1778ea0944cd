package io.murmur.protocol.deletion;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Cases;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that an agent that is too small for its peers' entries concludes nothing from those that it has. */
class SmallAgentTest {
    private static final int CAPACITY = 400;

    private static State small() {
        return State.empty(new Limits(512, 16_384, CAPACITY, Long.MAX_VALUE));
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
        delete(swarm, 0, "job/", 5 * CAPACITY);
        put(swarm, 0, "new/", 100);
        swarm.network().loss(loss);

        IntStream.range(large, large + small).forEach(index -> swarm.reboot(index, true, 0));

        await(swarm, swarm::agrees, () -> {
            assertEquals(0, count(swarm, 0, "access/", 100));
            IntStream.range(0, swarm.size()).forEach(each -> assertEquals(100, count(swarm, each, "config/", 100)));
        });
        assertEquals(100, count(swarm, large, "new/", 100));
    }

    @Test
    void aFullAgentCollectsNothingWhileItLacksAnOlderDeletion() {
        Swarm swarm = swarm(2, 1);
        put(swarm, 0, "access/", 1);
        swarm.run(70 * SECOND);
        swarm.network().only((from, to) -> from != 2 && to != 2);
        delete(swarm, 0, "access/", 1);
        delete(swarm, 0, "job/", 5 * CAPACITY);
        swarm.run(70 * SECOND);
        swarm.rewriting((_, to, bytes) -> to == 2 && pushes(bytes, "access/0") ? Bytes.NONE : bytes);

        swarm.network().heal();

        assertFalse(swarm.until(() -> swarm.agent(0).state().watermark() > 0, 120 * SECOND));
        swarm.rewriting((_, _, bytes) -> bytes);
        await(swarm, swarm::agrees, () -> assertEquals(0, count(swarm, 0, "access/", 1)));
    }

    private static boolean pushes(Bytes datagram, String key) {
        return Datagram.decoded(datagram).messages().stream()
                .anyMatch(message -> message instanceof Message.Push push
                        && push.entry().keyText().equals(key));
    }

    /** They stay in sync with each other, so only the tombstones that arrive show what they have missed. */
    @Test
    void aShortPartitionUndoesNoDeletion() {
        Swarm swarm = swarm(2, 2);
        put(swarm, 0, "access/", 100);
        swarm.run(70 * SECOND);
        swarm.network().only((from, to) -> from < 2 == to < 2);
        delete(swarm, 0, "access/", 100);
        delete(swarm, 0, "job/", 5 * CAPACITY);
        swarm.run(120 * SECOND);

        swarm.network().heal();

        await(swarm, swarm::agrees, () -> assertEquals(0, count(swarm, 0, "access/", 100)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aNewcomerGetsPastTheTombstonesAndIsNotReadyUntilThen(int large) {
        Swarm swarm = swarm(large, 0);
        put(swarm, 0, "config/", 300);
        delete(swarm, 0, "job/", 5 * CAPACITY);

        int index = swarm.add(Roster.of(List.of(Swarm.member(large))), small(), List.of(Swarm.address(0)));

        await(swarm, () -> swarm.agent(index).sync().isSynchronised(), () -> {});
        assertEquals(300, count(swarm, index, "config/", 300));
        assertTrue(swarm.agent(index).sync().isComplete());
    }

    @Test
    void anAgentThatLacksLiveKeysIsNeverComplete() {
        Swarm swarm = swarm(2, 1);
        put(swarm, 0, "config/", CAPACITY + 1);
        int newcomer = swarm.add(Roster.of(List.of(Swarm.member(3))), small(), List.of(Swarm.address(0)));
        swarm.run(SECOND);

        assertFalse(swarm.until(
                () -> swarm.agent(2).sync().isComplete()
                        || swarm.agent(newcomer).sync().isSynchronised(),
                200 * SECOND));
        assertTrue(swarm.agent(0).sync().isComplete());
    }

    @Test
    void aValueDoesNotReturnAfterAnUpdateThatDidNotFitHasExpired() {
        Swarm swarm = swarm(1, 0);
        Roster all = Roster.of(List.of(Swarm.member(1)));
        swarm.add(all, State.empty(new Limits(512, 16_384, CAPACITY, 4_000)), List.of(Swarm.address(0)));
        put(swarm, 0, "lease/", 1);
        swarm.run(5 * SECOND);
        Bytes key = Bytes.of(Swarm.bytes("lease/0"));
        EntryDraft.Value value = new EntryDraft.Value(Bytes.of(new byte[10_000]));
        EntryDraft draft = new EntryDraft(key, value, Scope.SWARM, new Lifetime(300_000, false));
        swarm.act(0, agent -> assertInstanceOf(Outcome.Written.class, agent.write(swarm.nowNanos(), draft)));
        delete(swarm, 0, "job/", 200);
        swarm.run(290 * SECOND);
        assertTrue(swarm.agent(0).state().watermark() > 0);

        swarm.run(200 * SECOND);

        assertTrue(swarm.agrees());
        assertEquals(0, count(swarm, 0, "lease/", 1));
    }

    /** The deleted keys and the new ones do not fit together. */
    @Test
    void aFullAgentDiscardsOnlyDeletedKeys() {
        Swarm swarm = swarm(0, 3);
        put(swarm, 0, "config/", 50);
        put(swarm, 0, "monday/", 300);
        swarm.run(70 * SECOND);
        swarm.network().only((from, to) -> from != 2 && to != 2);
        delete(swarm, 0, "monday/", 300);
        for (int part = 0; part < 30; part++) {
            await(swarm, () -> swarm.agent(0).state().size() <= CAPACITY - 10, () -> {});
            put(swarm, 0, "tuesday/" + part + "/", 10);
        }
        swarm.run(100 * SECOND);

        swarm.network().heal();

        await(swarm, swarm::agrees, () -> assertEquals(50, count(swarm, 2, "config/", 50)));
        assertEquals(0, count(swarm, 2, "monday/", 300));
        assertTrue(RejoinTest.discarded(swarm).stream()
                .allMatch(entry -> entry.keyText().startsWith("monday/")));
        assertEquals(CAPACITY, swarm.agent(2).state().limits().entriesMax());
    }

    @Test
    void anAbsenceDuringTheRejoinOfAFullAgentUndoesNoDeletion() {
        Swarm swarm = swarm(1, 2);
        put(swarm, 0, "access/", 50);
        swarm.run(70 * SECOND);
        swarm.network().only((from, to) -> from != 2 && to != 2);
        delete(swarm, 0, "job/", CAPACITY);
        swarm.run(90 * SECOND);
        put(swarm, 0, "config/", 2 * CAPACITY);
        swarm.network().heal();
        await(swarm, () -> swarm.agent(2).sync().isIncomplete(), () -> {});
        swarm.run(3 * SECOND);
        assertNotSame(swarm.agent(2).state(), swarm.agent(2).replica());
        swarm.network().only((from, to) -> from != 2 && to != 2);
        delete(swarm, 0, "access/", 50);
        delete(swarm, 0, "config/", 2 * CAPACITY);
        assertTrue(swarm.until(() -> swarm.agent(0).state().tombstones() == 0, 110 * SECOND));

        swarm.network().heal();

        await(swarm, swarm::agrees, () -> assertEquals(0, count(swarm, 0, "access/", 50)));
    }

    /** Each has keys that the others refused, so no two match. */
    private static Swarm allFull() {
        Swarm swarm = swarm(0, 3);
        put(swarm, 0, "shared/", CAPACITY - 20);
        swarm.run(SECOND);
        swarm.network().only((_, _) -> false);
        IntStream.range(0, 3).forEach(index -> put(swarm, index, "own/" + index + "/", 20));
        swarm.network().heal();
        swarm.run(100 * SECOND);
        return swarm;
    }

    @Test
    void aNewcomerAmongFullAgentsIsReadyOnlyWithTheKeysOfAll() {
        Swarm swarm = allFull();
        int large = swarm.join(0);
        int small = swarm.add(Roster.of(List.of(Swarm.member(4))), small(), List.of(Swarm.address(0)));

        await(swarm, () -> swarm.agent(large).sync().isSynchronised(), () -> {});

        assertEquals(CAPACITY + 40, swarm.agent(large).state().size());
        assertFalse(swarm.until(() -> swarm.agent(small).sync().isSynchronised(), 100 * SECOND));
    }

    @Test
    void agentsThatAreAllFullGetRoomFromDeletions() {
        Swarm swarm = allFull();
        swarm.network().loss(0.2);

        delete(swarm, 0, "shared/", 200);

        await(swarm, swarm::agrees, () -> {});
        assertEquals(0, count(swarm, 1, "shared/", 200));
        assertEquals(
                CAPACITY - 220 + 60,
                swarm.agent(1).state().size() - swarm.agent(1).state().tombstones());
        await(
                swarm,
                () -> swarm.running().stream().allMatch(agent -> agent.sync().isComplete()),
                () -> {});
    }

    /** The large agent restarts just as the small one collects, so each waits for the other to be complete. */
    @ParameterizedTest
    @Cases(quick = "false", more = "true")
    void aStaleAgentMergesWithAFullOneThatHasNoOtherPeer(boolean bothRestart) {
        Swarm swarm = swarm(1, 1);
        swarm.run(70 * SECOND);
        put(swarm, 0, "config/", 100);
        swarm.run(SECOND);
        swarm.crash(1);
        swarm.run(40 * SECOND);
        put(swarm, 0, "new/", 200);
        delete(swarm, 0, "job/", 5 * CAPACITY);
        swarm.reboot(1, true, 0);
        assertTrue(swarm.until(() -> swarm.agent(1).state().watermark() > 0, 200 * SECOND));

        swarm.reboot(0, true, 1);
        if (bothRestart) {
            swarm.reboot(1, true, 0);
        }

        await(swarm, swarm::agrees, () -> assertEquals(200, count(swarm, 0, "new/", 200)));
    }
}
