package io.murmur.protocol.deletion;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.Event.ClockChange;
import io.murmur.protocol.host.Event.ClockChanged;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that an ephemeral member changes no lasting agent's time, horizon or readiness. */
class JobsDecideNothingTest {
    private static int job(Swarm swarm, State state, int... seeds) {
        Member member = Swarm.member(swarm.size()).with(Member.following(-1, true), Status.ALIVE);
        return swarm.add(
                Roster.of(List.of(member)),
                state,
                IntStream.of(seeds).mapToObj(Swarm::address).toList());
    }

    private static State holding(int entries) {
        return State.empty(new Limits(512, 16_384, entries, Long.MAX_VALUE));
    }

    private static void delete(Swarm swarm, int count) {
        for (int i = 0; i < count; i++) {
            assertInstanceOf(Outcome.Written.class, swarm.delete(0, "task/" + i));
            swarm.run(MILLI);
        }
    }

    private static boolean hasReportedSkew(Swarm swarm, int servers) {
        return swarm.history().observations().stream()
                .anyMatch(seen -> seen.agent() < servers
                        && seen.event() instanceof ClockChanged(ClockChange change, long _)
                        && change == ClockChange.DIFFERS);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 600", "1, 1, -30", "3, 4, 600", "3, 4, -600", "2, 6, 8"})
    void jobsWithAWrongClockTakeTheServersTimeAtOnce(int servers, int jobs, int aheadSeconds) {
        Swarm swarm = Swarm.of(servers, Settings.lan(), 1);
        swarm.sendTimestamps();
        Bytes key = Bytes.utf8("session");
        EntryDraft draft = new EntryDraft(key, new EntryDraft.Value(key), Scope.SWARM, new Lifetime(300_000, false));
        swarm.act(0, agent -> assertInstanceOf(Outcome.Written.class, agent.write(swarm.nowNanos(), draft)));
        swarm.run(5 * SECOND);

        for (int i = 0; i < jobs; i++) {
            swarm.clock(swarm.joinEphemeral(0), aheadSeconds * SECOND);
        }
        swarm.run(2 * SECOND);

        swarm.running()
                .forEach(agent ->
                        assertTrue(agent.sync().isReady() && agent.sync().isCurrent()));
        swarm.put(servers, "result", "done");
        swarm.run(20 * SECOND);
        assertFalse(hasReportedSkew(swarm, servers));
        for (int index = 0; index < swarm.size(); index++) {
            assertEquals(swarm.nowNanos() / 1e6, (double) swarm.agent(index).wallMillis(), 2_000.0);
            assertNotNull(RejoinTest.read(swarm, index, "session"));
            assertNotNull(RejoinTest.read(swarm, index, "result"));
        }
    }

    @Test
    void versionsFromJobsDoNotShowThatAServerIsBehind() {
        Swarm swarm = Swarm.of(1, Settings.lan(), 2);
        for (int i = 0; i < 2; i++) {
            int job = swarm.joinEphemeral(0);
            swarm.clock(job, 600 * SECOND);
            swarm.run(SECOND);
            swarm.put(job, "result/" + i, "done");
        }
        swarm.run(20 * SECOND);

        assertFalse(hasReportedSkew(swarm, 1));
        assertInstanceOf(Outcome.Written.class, swarm.put(0, "key", "value"));
    }

    @Test
    void aJobMovesAServersVersionsOnlyWithinTheDriftLimit() {
        Swarm swarm = Swarm.of(1, Settings.lan(), 8);
        for (long aheadSeconds : new long[] {9, 60}) {
            int job = swarm.joinEphemeral(0);
            swarm.clock(job, aheadSeconds * SECOND);
            swarm.run(SECOND);
            swarm.put(job, "result", "done");
            swarm.run(SECOND);
            assertTrue(Version.millis(swarm.agent(0).lastVersion()) <= swarm.nowNanos() / MILLI + 10_000);
        }
    }

    @Test
    void aServerDropsTheTimeOfOneThatHasLeft() {
        Swarm swarm = Swarm.of(2, Settings.lan(), 3);
        swarm.sendTimestamps();
        swarm.clock(1, 600 * SECOND);
        swarm.run(10 * SECOND);
        assertTrue(hasReportedSkew(swarm, 1));

        swarm.act(1, agent -> agent.leave(swarm.nowNanos(), 0));
        swarm.run(20 * SECOND);

        assertEquals(swarm.nowNanos() / 1e6, (double) swarm.agent(0).wallMillis(), 10_000.0);
    }

    /** The first job is too small for the tombstones, and the second is nearly full of them. */
    @ParameterizedTest
    @ValueSource(ints = {50, 150})
    void aSmallJobShortensNoHorizon(int entries) {
        Swarm swarm = Swarm.of(2, Settings.lan(), 4);
        delete(swarm, 200);
        job(swarm, holding(entries), 0);

        assertFalse(swarm.until(
                () -> swarm.running().stream().anyMatch(agent -> agent.state().watermark() > 0), 200 * SECOND));
    }

    @Test
    void aJobsWatermarkCostsNoTombstoneThatAnAbsentServerLacks() {
        Swarm swarm = Swarm.of(3, Settings.lan(), 5);
        swarm.run(70 * SECOND);
        swarm.crash(2);
        delete(swarm, 1);
        long watermark = Version.of(swarm.nowNanos() / MILLI + 1_000, 0);
        swarm.run(90 * SECOND);

        job(swarm, swarm.emptyState().collect(watermark), 0);
        swarm.run(30 * SECOND);

        assertEquals(1, swarm.agent(0).state().tombstones());
    }

    @Test
    void withoutLastingMembersJobsCollectByThemselves() {
        Swarm swarm = new Swarm(Settings.lan(), 6);
        job(swarm, holding(100));
        job(swarm, holding(100), 0);
        swarm.run(5 * SECOND);
        delete(swarm, 95);

        assertTrue(swarm.until(() -> swarm.agent(1).state().tombstones() < 95, 200 * SECOND));
    }

    @Test
    void aJobsHistoryDoesNotMakeAServerCurrentBesideAnother() {
        Swarm swarm = Swarm.of(2, Settings.lan(), 7);
        swarm.put(0, "key", "value");
        int job = swarm.joinEphemeral(0);
        swarm.run(5 * SECOND);
        swarm.crash(1);
        swarm.run(SECOND);
        swarm.network().only((from, to) -> from == job || to == job);

        swarm.reboot(1, true, job);
        swarm.run(3 * SECOND);

        assertFalse(swarm.agent(1).sync().isCurrent());
        swarm.network().heal();
        assertTrue(swarm.until(() -> swarm.agent(1).sync().isCurrent(), 10 * SECOND));
    }
}
