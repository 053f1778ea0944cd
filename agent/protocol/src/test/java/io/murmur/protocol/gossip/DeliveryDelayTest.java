package io.murmur.protocol.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.host.SendBudget;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.HybridClock;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Tools;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks which entries count as in flight, and when updates count as a stream. */
class DeliveryDelayTest {
    private static final long MILLI = 1_000_000L;
    private static final long SECOND = 1_000 * MILLI;
    private static final GossipSettings SETTINGS = GossipSettings.lan();

    private long nowNanos = 1_700_000_000 * SECOND;
    private final MutableContext local = local(10);
    private final DeliveryDelay deliveryDelay = new DeliveryDelay(local, SETTINGS);

    private MutableContext local(int members) {
        Roster roster = Roster.of(LongStream.rangeClosed(1, members)
                .mapToObj(id -> new Member(id, new Address(0, id, 7946), 0, Status.ALIVE, ""))
                .toList());
        MutableContext agent = new MutableContext(
                1,
                new RecordingHost(),
                Tools.plain(entry -> true),
                new SeededRandom(3),
                new SendBudget(1, 1, 0, 1),
                roster,
                State.empty(Limits.DEFAULT),
                new HybridClock(0, 1_000));
        agent.now(nowNanos);
        return agent;
    }

    private void pass(long nanos) {
        nowNanos += nanos;
        local.now(nowNanos);
    }

    /** Delivers an update with this delay every 5 ms. */
    private void stream(long nanos, long delayNanos) {
        for (long passed = 0; passed < nanos; passed += 5 * MILLI) {
            pass(5 * MILLI);
            deliveryDelay.sample(delayNanos);
        }
    }

    /** Returns the age in milliseconds up to which entries count as in flight. */
    private long inFlightMillis() {
        long age = 0;
        while (deliveryDelay.inFlight(Version.of(nowNanos / MILLI - age, 0))) {
            age++;
        }
        return age;
    }

    @Test
    void anEntryIsInFlightForAnIntervalPlusTwiceTheDelay() {
        assertEquals(200, inFlightMillis());
        deliveryDelay.sample(300 * MILLI);
        assertEquals(200 + 2 * 300, inFlightMillis());
    }

    /** One slow sample must not delay repairs for as long as the stream lasts. */
    @Test
    void aLongDelayAgesOutDuringAStream() {
        stream(SECOND, 2 * MILLI);
        deliveryDelay.sample(3 * SECOND);
        stream(900 * MILLI, 2 * MILLI);
        assertEquals(200 + 2 * 3_000, inFlightMillis());
        stream(1_200 * MILLI, 2 * MILLI);
        assertEquals(200 + 2 * 2, inFlightMillis());
    }

    @Test
    void theDelayAgesOutWithoutUpdates() {
        deliveryDelay.sample(300 * MILLI);
        pass(2 * SECOND);
        assertEquals(200, inFlightMillis());
    }

    @Test
    void batchesWaitLongerInAHeavierStreamUpToALimit() {
        LongStream.range(0, 499).forEach(_ -> deliveryDelay.sample(MILLI));
        assertEquals(20 * MILLI, deliveryDelay.batchNanos());
        deliveryDelay.sample(MILLI);
        assertEquals(40 * MILLI, deliveryDelay.batchNanos());
        LongStream.range(0, 100_000).forEach(_ -> deliveryDelay.sample(MILLI));
        assertEquals(60 * MILLI, deliveryDelay.batchNanos());
        pass(2 * SECOND);
        deliveryDelay.sample(MILLI);
        assertEquals(20 * MILLI, deliveryDelay.batchNanos());
    }

    @Test
    void aStreamStartsAtTheSixteenthUpdateAndEndsWithAPause() {
        assertFalse(deliveryDelay.streaming());
        for (int i = 0; i < 15; i++) {
            deliveryDelay.sample(50 * MILLI);
        }
        assertFalse(deliveryDelay.streaming());
        deliveryDelay.sample(50 * MILLI);
        assertTrue(deliveryDelay.streaming());
        pass(69 * MILLI);
        assertTrue(deliveryDelay.streaming(), "datagrams may still be queued at a busy agent");
        pass(2 * MILLI);
        assertFalse(deliveryDelay.streaming());
    }

    @Test
    void occasionalUpdatesAreNotAStream() {
        for (int i = 0; i < 100; i++) {
            pass(200 * MILLI);
            deliveryDelay.sample(MILLI);
            assertFalse(deliveryDelay.streaming());
        }
    }

    /** In a large swarm, dissemination relies on exchanges. */
    @Test
    void nothingCountsAsInFlightInALargeSwarm() {
        DeliveryDelay large = new DeliveryDelay(local(100), SETTINGS);
        for (int i = 0; i < 100; i++) {
            large.sample(MILLI);
        }
        assertFalse(large.streaming());
        assertFalse(large.inFlight(Version.of(nowNanos / MILLI, 0)));
    }
}
