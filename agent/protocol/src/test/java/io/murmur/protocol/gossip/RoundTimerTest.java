package io.murmur.protocol.gossip;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.host.SendBudget;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.HybridClock;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.Tools;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks how long a transient root mismatch suspends back-off. */
class RoundTimerTest {
    private static final GossipSettings SETTINGS = GossipSettings.lan();
    private static final long TRAVEL_NANOS = 7 * SETTINGS.intervalNanos();
    private static final int AWAKE = 6;

    private final RecordingHost host = new RecordingHost();
    private final MutableContext local = new MutableContext(
            Swarm.member(0).id(),
            host,
            Tools.plain(entry -> true),
            new SeededRandom(3),
            new SendBudget(1, 1, 0, 1),
            Roster.of(IntStream.range(0, 10).mapToObj(Swarm::member).toList()),
            State.empty(Limits.DEFAULT),
            new HybridClock(0, 10_000));
    private final RoundTimer timer = new RoundTimer(local, SETTINGS);
    private long nowNanos = Swarm.START_NANOS;

    @BeforeEach
    void backOff() {
        pass(0);
        timer.start();
        while (!timer.backedOff()) {
            round();
        }
        for (int i = 0; i < AWAKE; i++) {
            round();
        }
    }

    private void pass(long nanos) {
        nowNanos += nanos;
        local.now(nowNanos);
    }

    private void round() {
        timer.roundCompleted(AWAKE);
        timer.scheduleIdle();
    }

    private long nextNanos() {
        List<RecordingHost.Alarm> alarms = host.takeAlarms();
        return alarms.getLast().delayNanos();
    }

    @Test
    void backOffResumesIfTheDifferenceIsInFlight() {
        timer.wake();
        assertTrue(nextNanos() <= SETTINGS.newsIntervalNanos());
        assertTrue(timer.resumeBackOff(TRAVEL_NANOS));
        assertTrue(timer.backedOff());
        timer.scheduleIdle();
        assertTrue(nextNanos() >= 16 * SETTINGS.intervalNanos(), "as quiet as before");
    }

    /** Otherwise an agent that lacks an entry would never catch up in a swarm that always has updates in flight. */
    @Test
    void aSecondMismatchSuspendsBackOffForTheTravelTime() {
        timer.wake();
        assertTrue(timer.resumeBackOff(TRAVEL_NANOS));
        timer.wake();
        pass(TRAVEL_NANOS - 1);
        assertFalse(timer.resumeBackOff(TRAVEL_NANOS));
        assertFalse(timer.backedOff());
        pass(1);
        assertTrue(timer.resumeBackOff(TRAVEL_NANOS));
    }

    @Test
    void anAgentWithUpdatesDoesNotResumeBackOff() {
        timer.wake();
        timer.expedite(0);
        assertFalse(timer.resumeBackOff(TRAVEL_NANOS));
        assertFalse(timer.backedOff());
    }

    @Test
    void thereIsNothingToResumeAfterARegularBackOff() {
        timer.wake();
        assertFalse(timer.backedOff());
        backOff();
        assertFalse(timer.resumeBackOff(TRAVEL_NANOS));
    }
}
