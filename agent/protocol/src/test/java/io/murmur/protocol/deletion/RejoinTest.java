package io.murmur.protocol.deletion;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that an agent that returns from beyond the horizon neither undoes a deletion nor loses a write. */
class RejoinTest {
    static final Settings BRIEF =
            TestSettings.withForget(TestSettings.withRetention(Settings.lan(), 32 * SECOND), 60 * SECOND);

    private static final int[][] ORDERS = {{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}};

    static @Nullable String read(Swarm swarm, int index, String key) {
        Entry entry = swarm.agent(index)
                .state()
                .get(Scope.SWARM, Swarm.bytes(key), swarm.tools().hasher());
        return entry == null || entry.isTombstone() ? null : new String(entry.value(), StandardCharsets.UTF_8);
    }

    static List<Entry> discarded(Swarm swarm) {
        return swarm.history()
                .events(CollectionEvent.Reconciled.class)
                .flatMap(report -> report.discarded().stream())
                .toList();
    }

    private static void stop(Swarm swarm, int index, boolean gracefully) {
        if (gracefully) {
            swarm.act(index, agent -> agent.leave(swarm.nowNanos(), 0));
            swarm.run(SECOND);
        }
        swarm.crash(index);
    }

    /** Deletes a key at an agent, and waits until it has collected that tombstone. */
    private static void collect(Swarm swarm, int index) {
        swarm.delete(index, "scratch");
        assertTrue(swarm.until(() -> swarm.agent(index).state().tombstones() == 0, 300 * SECOND));
        swarm.run(10 * SECOND);
    }

    /** The agents are alike, so one order of stops stands for all. Each writes just before it stops. */
    @Test
    @Tag("thorough")
    void noWriteThatADiskHeldIsLostInAnyOrderOfStopsAndStarts() {
        for (int[] starts : ORDERS) {
            for (int disks = 0; disks < 8; disks++) {
                restartAll(starts, disks, false);
                restartAll(starts, disks, true);
            }
        }
    }

    private static void restartAll(int[] starts, int disks, boolean gracefully) {
        Swarm swarm = Swarm.of(3, BRIEF, 31 + disks);
        List<String> held = new ArrayList<>();
        for (int index = 0; index < 3; index++) {
            swarm.put(index, "key" + index, "value");
            swarm.run(5 * SECOND);
            stop(swarm, index, gracefully);
            swarm.run(5 * SECOND);
            if (disks >> index != 0) { // this agent or a later one keeps its disk
                held.add("key" + index);
            }
        }
        for (int index : starts) {
            if (index == starts[2]) {
                collect(swarm, starts[0]);
            }
            swarm.reboot(index, (disks >> index & 1) == 1, 0, 1, 2);
            swarm.run(10 * SECOND);
        }

        String what = List.of(starts[0], starts[1], starts[2]) + ", disks " + disks + ", gracefully " + gracefully;
        assertTrue(swarm.until(swarm::agrees, 60 * SECOND), what);
        held.forEach(key -> assertEquals("value", read(swarm, 0, key), key + " of " + what));
    }

    @Test
    void aReturningAgentKeepsWhatOnlyItChangedAndReportsWhatOthersDeleted() {
        Swarm swarm = Swarm.of(4, BRIEF, 41);
        List.of("overwritten", "deleted there", "deleted here", "newer here").forEach(key -> swarm.put(0, key, "old"));
        swarm.run(10 * SECOND);
        swarm.network().only((from, to) -> from == 3 == (to == 3));
        swarm.run(SECOND);
        swarm.put(3, "new", "there");
        swarm.put(3, "overwritten", "there");
        swarm.put(3, "newer here", "there");
        swarm.delete(3, "deleted there");
        swarm.crash(3);
        swarm.network().heal();
        swarm.run(SECOND);
        swarm.put(0, "newer here", "here");
        swarm.delete(0, "deleted here");
        collect(swarm, 0);

        swarm.reboot(3, true, 0);
        swarm.run(30 * SECOND);

        assertTrue(swarm.agrees());
        assertEquals("there", read(swarm, 1, "new"));
        assertEquals("there", read(swarm, 1, "overwritten"));
        assertEquals("here", read(swarm, 1, "newer here"));
        assertNull(read(swarm, 1, "deleted there"));
        assertNull(read(swarm, 1, "deleted here"));
        CollectionEvent.Reconciled report = swarm.history()
                .events(CollectionEvent.Reconciled.class)
                .findFirst()
                .orElseThrow();
        assertEquals(3, report.rescued());
        assertEquals(
                List.of("deleted here"),
                report.discarded().stream().map(Entry::keyText).toList());
    }

    /** Returns a swarm of six that has deleted and collected the key "gone" since its last agents stopped. */
    private static Swarm collectedWithout(int stopped) {
        Swarm swarm = Swarm.of(6, BRIEF, 48);
        swarm.put(5, "gone", "value");
        IntStream.range(0, 100).forEach(i -> swarm.put(0, "key" + i, "value"));
        swarm.run(10 * SECOND);
        IntStream.range(6 - stopped, 6).forEach(swarm::crash);
        swarm.delete(0, "gone");
        collect(swarm, 0);
        return swarm;
    }

    private static void assertOnlyTheDeletedIsGone(Swarm swarm) {
        assertTrue(swarm.until(swarm::agrees, 60 * SECOND));
        assertNull(read(swarm, 0, "gone"));
        assertEquals(
                List.of("gone"),
                discarded(swarm).stream().map(Entry::keyText).distinct().toList());
    }

    @Test
    void aMajorityThatReturnsUndoesNoDeletion() {
        Swarm swarm = collectedWithout(4);
        swarm.network().loss(0.05);

        IntStream.range(2, 6).forEach(index -> swarm.reboot(index, true, 0, 5));

        assertOnlyTheDeletedIsGone(swarm);
    }

    @Test
    void agentsThatFindEachOtherLongBeforeTheSwarmAreStillStale() {
        Swarm swarm = collectedWithout(2);
        swarm.network().only((from, to) -> from < 4 == to < 4);
        IntStream.range(4, 6).forEach(index -> swarm.reboot(index, true, 0, 5));
        assertTrue(swarm.until(
                () -> swarm.agent(4).sync().isCurrent() && swarm.agent(5).sync().isCurrent(), 60 * SECOND));

        swarm.network().heal();

        assertOnlyTheDeletedIsGone(swarm);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readersMissNothingAndAnInterruptionOnlyRepeatsTheRejoin(boolean crashes) {
        Swarm swarm = collectedWithout(1);
        swarm.reboot(5, true, 0);
        assertTrue(swarm.until(() -> swarm.agent(5).gossipedState().size() == 0, 10 * SECOND));
        swarm.network().only((from, to) -> from != 5 && to != 5);
        if (crashes) {
            swarm.reboot(5, true, 0);
        }
        assertFalse(swarm.until(() -> swarm.agent(5).state().size() != 101, 30 * SECOND));

        swarm.network().heal();

        assertOnlyTheDeletedIsGone(swarm);
    }

    @Test
    void aMinorityThatStoppedInAPartitionSavesTheWritesThatItShared() {
        Swarm swarm = Swarm.of(6, BRIEF, 49);
        swarm.run(10 * SECOND);
        swarm.network().only((from, to) -> from < 4 == to < 4);
        IntStream.range(4, 6).forEach(index -> swarm.put(index, "key" + index, "value"));
        swarm.run(30 * SECOND);
        IntStream.range(4, 6).forEach(swarm::crash);
        swarm.network().heal();
        collect(swarm, 0);

        IntStream.range(4, 6).forEach(index -> swarm.reboot(index, true, 0));

        assertTrue(swarm.until(swarm::agrees, 60 * SECOND));
        assertEquals(0, swarm.agent(0).state().size());
        assertEquals(2, discarded(swarm).stream().distinct().count());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWriteThatAPeerHadIsNotPublishedHoweverManyMembersWereOff(boolean restarts) {
        Swarm swarm = Swarm.of(5, TestSettings.withForget(BRIEF, 600 * SECOND), 54);
        IntStream.range(2, 5).forEach(swarm::crash);
        swarm.run(40 * SECOND);
        swarm.put(1, "gone", "value");
        swarm.run(SECOND);
        swarm.network().only((from, to) -> from != 1 && to != 1);
        IntStream.range(2, 5).forEach(index -> swarm.reboot(index, true, 0));
        swarm.delete(0, "gone");
        swarm.run(600 * SECOND);
        collect(swarm, 0);

        swarm.network().heal();
        if (restarts) {
            swarm.reboot(1, true, 0);
        } else {
            swarm.act(1, agent -> agent.seeds(swarm.nowNanos(), SeedList.of(List.of(Swarm.address(0)))));
        }

        assertOnlyTheDeletedIsGone(swarm);
    }

    /** The first watermark that it meets is below the value, and the next one is above the value's deletion. */
    @Test
    void aWatermarkThatRisesDuringTheRejoinUndoesNoDeletion() {
        Swarm swarm = Swarm.of(3, BRIEF, 55);
        swarm.put(0, "kept", "value");
        swarm.delete(0, "scratch");
        swarm.run(10 * SECOND);
        swarm.put(0, "gone", "value");
        swarm.run(SECOND);
        swarm.network().only((from, to) -> from != 2 && to != 2);
        swarm.run(5 * SECOND);
        swarm.delete(0, "gone");
        assertTrue(swarm.until(() -> swarm.agent(0).state().watermark() > 0, 300 * SECOND));
        swarm.rewriting((_, to, bytes) -> to == 2 && pushes(Datagram.decoded(bytes)) ? Bytes.NONE : bytes);
        swarm.network().heal();
        swarm.reboot(2, true, 0);
        assertTrue(swarm.until(() -> swarm.agent(2).gossipedState().watermark() > 0, 10 * SECOND));
        swarm.rewriting(
                (from, to, bytes) -> (to == 2 || from == 2) && pushes(Datagram.decoded(bytes)) ? Bytes.NONE : bytes);
        assertTrue(swarm.until(() -> swarm.agent(0).state().tombstones() == 0, 300 * SECOND));

        swarm.rewriting((_, _, bytes) -> bytes);

        assertOnlyTheDeletedIsGone(swarm);
    }

    private static boolean pushes(Datagram datagram) {
        return datagram.messages().stream().anyMatch(Message.Push.class::isInstance);
    }

    /** No agent has kept running, and the last one collects alone. */
    @Test
    void aWriteJustAfterAPowerCutIsNotTakenForAnOfflineWrite() {
        Swarm swarm = Swarm.of(3, RetentionTest.limited(BRIEF, 40, Long.MAX_VALUE), 51);
        IntStream.range(0, 3).forEach(swarm::crash);
        swarm.run(20 * SECOND);
        IntStream.range(0, 3).forEach(index -> swarm.reboot(index, true, 0));
        swarm.run(5 * SECOND);
        swarm.put(1, "gone", "value");
        swarm.run(SECOND);
        IntStream.range(1, 3).forEach(swarm::crash);
        swarm.delete(0, "gone");
        IntStream.range(0, 35).forEach(i -> swarm.delete(0, "task/" + i));
        collect(swarm, 0);

        IntStream.range(1, 3).forEach(index -> swarm.reboot(index, true, 0));

        assertOnlyTheDeletedIsGone(swarm);
    }

    @Test
    void aRestoredKeyKeepsItsTtlIfItsOwnerGetsTheRecordFirst() {
        Swarm swarm = Swarm.of(3, BRIEF, 52);
        Bytes key = Bytes.of(Swarm.bytes("timed"));
        EntryDraft draft = new EntryDraft(key, new EntryDraft.Value(key), Scope.SWARM, new Lifetime(86_400_000, false));
        swarm.act(0, agent -> assertInstanceOf(Outcome.Written.class, agent.write(swarm.nowNanos(), draft)));
        swarm.run(10 * SECOND);
        State held = swarm.agent(2).state();
        swarm.crash(2);
        swarm.delete(0, "timed");
        collect(swarm, 0);
        swarm.reboot(2, true, 0);
        swarm.run(10 * SECOND);
        List<Entry> saved = discarded(swarm);

        for (List<Entry> part : List.of(saved.stream().filter(ExpiryRecord::is).toList(), saved)) {
            swarm.act(2, agent -> agent.restore(swarm.nowNanos(), part));
            swarm.run(10 * SECOND);
        }

        assertEquals(held.trie(), swarm.agent(0).state().trie());
    }

    /** Peers remove such a key on receipt, so the gossiped state matches none of theirs while it has the key. */
    @ParameterizedTest
    @ValueSource(longs = {5_000, 30_000})
    void ownKeysThatExpiredDuringTheAbsenceDoNotBlockTheRejoin(long ttlMillis) {
        for (boolean withOwner : List.of(false, true)) {
            for (boolean offline : List.of(false, true)) {
                rejoinWithExpiredKey(new Lifetime(ttlMillis, withOwner), offline);
            }
        }
    }

    /** A stale agent publishes its offline writes and its owned keys, so the key is one or the other. */
    private static void rejoinWithExpiredKey(Lifetime lifetime, boolean offline) {
        Swarm swarm = Swarm.of(3, BRIEF, 53);
        swarm.put(0, "gone", "value");
        swarm.run(10 * SECOND);
        swarm.network().only((from, to) -> !offline || from == 2 == (to == 2));
        byte[] name = Swarm.bytes("timed");
        Bytes key =
                Bytes.of(offline ? name : OwnedKey.of(Hash.of(Swarm.member(2).id(), 0, 0, 0), name));
        EntryDraft draft = new EntryDraft(key, new EntryDraft.Value(key), Scope.SWARM, lifetime);
        swarm.act(2, agent -> assertInstanceOf(Outcome.Written.class, agent.write(swarm.nowNanos(), draft)));
        swarm.run(4 * SECOND);
        swarm.crash(2);
        swarm.network().heal();
        swarm.run(60 * SECOND);
        swarm.delete(0, "gone");
        collect(swarm, 0);

        swarm.reboot(2, true, 0);

        assertOnlyTheDeletedIsGone(swarm);
        assertEquals(0, swarm.agent(0).state().size() - swarm.agent(0).state().tombstones());
    }

    @Test
    void deletedValuesMakeRoomForThoseOfTheSwarm() {
        Swarm swarm = Swarm.of(3, RetentionTest.limited(BRIEF, 100, Long.MAX_VALUE), 50);
        IntStream.range(0, 70).forEach(i -> swarm.put(0, "old" + i, "value"));
        swarm.run(10 * SECOND);
        swarm.crash(2);
        IntStream.range(0, 70).forEach(i -> swarm.delete(0, "old" + i));
        collect(swarm, 0);
        IntStream.range(0, 70).forEach(i -> swarm.put(0, "new" + i, "value"));
        State current = swarm.agent(0).state();

        swarm.reboot(2, true, 0);

        assertTrue(swarm.until(swarm::agrees, 30 * SECOND));
        assertEquals(current, swarm.agent(2).state());
        assertEquals(70, discarded(swarm).size());
    }

    /** The store of agent 3 has entries that are newer than its history, as after an import that overloaded it. */
    @Test
    void anAgentThatStoppedOutOfSyncUndoesNoDeletion() {
        Swarm swarm = Swarm.of(4, BRIEF, 47);
        swarm.run(10 * SECOND);
        swarm.crash(3);
        swarm.run(10 * SECOND);
        for (String key : List.of("deleted", "kept")) {
            swarm.put(0, key, "value");
            swarm.run(SECOND);
        }
        State received = swarm.agent(0).state();
        swarm.delete(0, "deleted");
        collect(swarm, 0);
        swarm.put(0, "later", "value");

        swarm.reboot(3, received, received.lastVersion(), 0);
        swarm.run(30 * SECOND);

        assertTrue(swarm.agrees());
        assertNull(read(swarm, 0, "deleted"));
    }

    @Test
    void anAbsentAgentDoesNotPublishWhatAnotherOneGaveIt() {
        Swarm swarm = Swarm.of(5, TestSettings.withForget(BRIEF, 10 * SECOND), 45);
        swarm.run(10 * SECOND);
        swarm.network().only((from, to) -> from != 3 && to != 3);
        swarm.run(10 * SECOND);
        swarm.put(0, "key", "value");
        swarm.run(10 * SECOND);
        swarm.crash(4);
        swarm.delete(0, "key");
        collect(swarm, 0);

        swarm.network().only((from, to) -> from < 3 == to < 3);
        swarm.reboot(4, true, 0, 3);
        swarm.run(10 * SECOND);
        assertEquals("value", read(swarm, 3, "key"));
        swarm.network().heal();
        swarm.run(30 * SECOND);

        assertTrue(swarm.agrees());
        assertNull(read(swarm, 0, "key"));
    }

    /** No agent of the swarm has been running since before the absence, but each has inherited that history. */
    @Test
    void aDeletionHoldsAlthoughAllOtherAgentsWereReplaced() {
        Swarm swarm = Swarm.of(3, BRIEF, 42);
        swarm.put(0, "key", "value");
        swarm.run(10 * SECOND);
        stop(swarm, 2, true);
        swarm.delete(0, "key");
        for (int index = 0; index < 2; index++) {
            swarm.run(5 * SECOND);
            stop(swarm, index, true);
            swarm.reboot(index, false, 1 - index);
        }
        swarm.run(5 * SECOND);
        collect(swarm, 0);

        swarm.reboot(2, true, 0);
        swarm.run(30 * SECOND);

        assertTrue(swarm.agrees());
        assertNull(read(swarm, 0, "key"));
    }

    @Test
    void aShortClockErrorCollectsNothing() {
        Swarm swarm = Swarm.of(3, BRIEF, 43);
        swarm.sendTimestamps();
        swarm.run(60 * SECOND);
        swarm.delete(0, "key");

        setClocks(swarm, 86_400 * SECOND);
        swarm.run(15 * SECOND);

        assertEquals(1, swarm.agent(0).state().tombstones());
    }

    @Test
    void writesWorkAfterALongClockErrorHasRaisedTheWatermark() {
        Swarm swarm = Swarm.of(3, BRIEF, 44);
        swarm.sendTimestamps();
        swarm.put(0, "old", "value");
        setClocks(swarm, 86_400 * SECOND);
        collect(swarm, 0);

        setClocks(swarm, 0);
        swarm.run(15 * SECOND);

        assertInstanceOf(Outcome.Written.class, swarm.put(1, "new", "value"));
        assertTrue(swarm.until(swarm::agrees, 10 * SECOND));
        assertEquals("value", read(swarm, 2, "new"));
        assertEquals("value", read(swarm, 2, "old"));
    }

    @Test
    void requestsForAHistoryBackOffWhileNoneArrives() {
        Swarm swarm = Swarm.of(3, BRIEF, 45);
        swarm.put(0, "key", "value");
        swarm.run(5 * SECOND);
        swarm.crash(2);
        swarm.delete(0, "key");
        collect(swarm, 0);
        swarm.rewriting((_, _, bytes) -> fetches(Datagram.decoded(bytes)) ? Bytes.NONE : bytes);
        swarm.reboot(2, true, 0);
        swarm.history().clear();

        swarm.run(30 * SECOND);
        long requests = swarm.history().sendings().stream()
                .filter(sent -> sent.from() == 2 && fetches(sent.datagram()))
                .count();
        assertTrue(requests > 0 && requests <= 40, requests + " requests");

        swarm.rewriting((_, _, bytes) -> bytes);
        assertTrue(swarm.until(swarm::agrees, 30 * SECOND));
        assertNull(read(swarm, 2, "key"));
    }

    private static boolean fetches(Datagram datagram) {
        return datagram.messages().stream().anyMatch(Message.Fetch.class::isInstance);
    }

    private static void setClocks(Swarm swarm, long aheadNanos) {
        for (int index = 0; index < swarm.size(); index++) {
            swarm.clock(index, aheadNanos);
        }
    }
}
