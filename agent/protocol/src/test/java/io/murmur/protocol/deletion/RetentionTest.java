package io.murmur.protocol.deletion;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that tombstones stay for absent members, and are bounded nevertheless. */
class RetentionTest {
    static Settings limited(Settings settings, int entries, long memoryBytes) {
        Limits limits = new Limits(512, 16_384, entries, Long.MAX_VALUE, memoryBytes);
        return new Settings(
                settings.gossip(), settings.membership(), limits, settings.allowance(), settings.leaveNanos());
    }

    /** Writes and deletes a key each second, while a new agent joins and crashes in each period. Returns the peak size. */
    private static int churn(Swarm swarm, int seconds, int period) {
        int peak = 0;
        int visitor = -1;
        for (int second = 0; second < seconds; second++) {
            if (second % period == 0) {
                visitor = swarm.join(0);
            } else if (second % period == period / 2) {
                assertTrue(
                        swarm.agent(visitor).sync().hasSynchronised(), "a new agent is not ready in second " + second);
                swarm.crash(visitor);
                swarm.history().clear();
            }
            assertInstanceOf(Outcome.Written.class, swarm.put(0, "task/" + second, "x"), "second " + second);
            assertInstanceOf(Outcome.Written.class, swarm.delete(0, "task/" + second), "second " + second);
            swarm.run(SECOND);
            peak = Math.max(peak, swarm.agent(1).state().size());
        }
        return peak;
    }

    @Test
    @Tag("thorough")
    void aSeriesOfDeathsHoldsTombstonesBackNoLongerThanOne() {
        Swarm swarm = Swarm.of(2, RejoinTest.BRIEF, 51);

        int peak = churn(swarm, 600, 20);

        assertTrue(peak > 60 + 32 && peak <= 60 + 32 + 4 + 2, "tombstones of " + peak + " s");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aFullSideOfAPartitionRejectsWritesAndUndoesNoDeletion(int side) {
        Swarm swarm = Swarm.of(4, limited(Settings.lan(), 100, Long.MAX_VALUE), 52);
        swarm.put(0, "gone", "x");
        swarm.run(70 * SECOND);
        swarm.network().only((from, to) -> from < side == to < side);
        swarm.delete(0, "gone");
        IntStream.range(0, 99).forEach(i -> swarm.delete(0, "task/" + i));
        swarm.run(100 * SECOND);
        swarm.join(0); // it has never seen the others
        swarm.run(200 * SECOND);
        assertEquals(new Outcome.Rejected(WriteRejection.FULL), swarm.put(0, "more", "x"));
        assertTrue(swarm.history().count(CollectionEvent.KeptForAbsent.class, _ -> true) > 0);

        swarm.network().heal();
        swarm.run(120 * SECOND);

        assertInstanceOf(Outcome.Written.class, swarm.put(0, "more", "x"));
        IntStream.range(0, 5).forEach(index -> assertNull(RejoinTest.read(swarm, index, "gone")));
    }

    @Test
    void forgettingAnAbsentMemberFreesTheRoom() {
        Swarm swarm = Swarm.of(2, limited(Settings.lan(), 100, Long.MAX_VALUE), 62);
        swarm.crash(1);
        IntStream.range(0, 100).forEach(i -> swarm.delete(0, "task/" + i));
        swarm.run(200 * SECOND);
        assertEquals(100, swarm.agent(0).state().tombstones());

        swarm.act(0, agent -> agent.dismiss(swarm.nowNanos(), Swarm.member(1).id()));
        swarm.run(80 * SECOND);

        assertInstanceOf(Outcome.Written.class, swarm.put(0, "more", "x"));
    }

    /** The tombstones that it receives put it under pressure too. */
    @ParameterizedTest
    @ValueSource(ints = {200, 204, 208, 212})
    void anAgentThatWasCutOffUnderPressureResurrectsNothing(int deletions) {
        Settings settings = TestSettings.withRetention(Settings.lan(), 32 * SECOND);
        Swarm swarm = Swarm.of(3, limited(settings, 200, Long.MAX_VALUE), 56);
        swarm.put(0, "gone", "x");
        swarm.run(60 * SECOND);
        swarm.network().only((from, to) -> from != 2 && to != 2);
        swarm.delete(0, "gone");
        swarm.delete(2, "own");
        for (int i = 0; i < deletions; i++) {
            swarm.delete(0, "task/" + i);
            swarm.run(SECOND / 2);
        }

        swarm.network().heal();
        swarm.run(60 * SECOND);

        assertTrue(swarm.agrees());
        assertNull(swarm.agent(0).state().get(Scope.SWARM, Swarm.bytes("gone"), new Hasher()));
    }

    @Test
    void byDefaultATombstoneStaysFor30Days() {
        Swarm swarm = Swarm.of(2, Settings.lan(), 58);
        swarm.delete(0, "key");
        for (int days : new int[] {29, 1}) {
            swarm.run(SECOND);
            assertEquals(1, swarm.agent(0).state().tombstones());
            IntStream.range(0, 2).forEach(swarm::crash);
            swarm.run(days * 86_400L * SECOND);
            IntStream.range(0, 2).forEach(index -> swarm.reboot(index, true, 0));
            swarm.run(3_700 * SECOND);
        }

        assertEquals(0, swarm.agent(1).state().tombstones());
        assertEquals(30 * 86_400L * SECOND, swarm.agent(1).horizonNanos());
    }

    @Test
    void byDefaultOnlyTheOldestTombstonesMakeRoom() {
        Swarm swarm = Swarm.of(2, limited(Settings.lan(), 64, Long.MAX_VALUE), 59);

        for (int i = 0; i < 16; i++) {
            swarm.delete(0, "task/" + i);
            swarm.run(450 * SECOND);
        }

        assertEquals(13, swarm.agent(1).state().tombstones());
        assertEquals(13, swarm.agent(1).horizonNanos() / (450 * SECOND));
    }

    /** An hour of these tombstones would not fit. */
    @Test
    void byDefaultTombstonesNeverFillASwarmFromWhichNobodyIsAbsent() {
        Swarm swarm = Swarm.of(2, limited(Settings.lan(), 120, Long.MAX_VALUE), 60);

        for (int second = 0; second < 300; second++) {
            swarm.delete(0, "task/" + second);
            swarm.run(SECOND);
            assertTrue(swarm.agent(1).state().size() < 120 * 15 / 16);
        }

        assertTrue(swarm.agent(1).horizonNanos() < 120 * SECOND);
    }

    @Test
    void tombstonesThatAnAbsentMemberHasStillMakeRoom() {
        Swarm swarm = Swarm.of(3, limited(Settings.lan(), 120, Long.MAX_VALUE), 61);
        IntStream.range(0, 60).forEach(i -> swarm.delete(0, "task/" + i));
        swarm.run(100 * SECOND);

        swarm.crash(2);
        swarm.run(30 * SECOND);
        IntStream.range(0, 50).forEach(i -> swarm.put(0, "key/" + i, "x"));
        swarm.run(30 * SECOND);

        assertEquals(0, swarm.agent(0).state().tombstones());
    }

    @Test
    void anAgentThatIsAloneCollectsBeforeItIsFull() {
        Swarm swarm = Swarm.of(1, limited(RejoinTest.BRIEF, 200, Long.MAX_VALUE), 53);

        for (int second = 0; second < 600; second++) {
            assertInstanceOf(Outcome.Written.class, swarm.delete(0, "task/" + second), "second " + second);
            swarm.run(SECOND);
        }
    }

    @Test
    void aNewAgentIsSynchronisedOnlyOnceItHasEveryEntry() {
        Swarm swarm = Swarm.of(3, Settings.lan(), 54);
        for (int i = 0; i < 3_000; i++) {
            swarm.put(i % 3, "key" + i, "value");
            swarm.run(Swarm.MILLI);
        }
        swarm.run(10 * SECOND);
        int first = swarm.join(0, 4);
        int second = swarm.join(first, 1); // the two match each other at first

        for (int index : new int[] {first, second}) {
            assertFalse(swarm.agent(index).sync().hasSynchronised());
        }
        assertTrue(swarm.until(
                () -> swarm.agent(first).sync().hasSynchronised()
                        || swarm.agent(second).sync().hasSynchronised(),
                10 * SECOND));

        int ready = swarm.agent(first).sync().hasSynchronised() ? first : second;
        assertEquals(3_000, swarm.agent(ready).state().size());
    }

    @Test
    void newAgentsThatStartTogetherAreSynchronisedWithinSeconds() {
        Swarm swarm = new Swarm(Settings.lan(), 57);
        swarm.join(1);
        swarm.join(0);

        assertTrue(swarm.until(
                () -> swarm.running().stream().allMatch(agent -> agent.sync().hasSynchronised()), 10 * SECOND));
    }

    /** A heap of 64 MB holds 12 MB of entries. */
    @Test
    @Tag("campaign")
    void aDeletionEachSecondAndACrashEachHourDoNotFillTheChartsHeapInThreeDays() {
        Swarm swarm = Swarm.of(3, limited(Settings.lan(), 1 << 20, 12L << 20), 55);

        int peak = churn(swarm, 3 * 86_400, 3_600);

        assertTrue(Limits.memoryBytes(peak, peak * 160L) < (12L << 20) / 2, peak + " entries");
    }
}
