package io.murmur.protocol.transfer;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.call.CallEvent;
import io.murmur.protocol.call.CallMetadata;
import io.murmur.protocol.call.CallRequest;
import io.murmur.protocol.call.Callee;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.History.Observation;
import io.murmur.protocol.testing.Quick;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** States how fast a large value or a call's body gets from agent 0 to agent 1, and what it leaves to other traffic. */
class TransferTest {
    private static final int MB = 1_000_000;

    enum Kind {
        VALUE,
        CALL
    }

    private Swarm swarm = path(1, 40);
    private final List<Bytes> sent = new ArrayList<>();
    private final List<Bytes> arrived = new ArrayList<>();
    private int seen;
    private long queueNanosMax;

    private static Swarm path(long seed, int roundTripMillis) {
        Swarm swarm = Swarm.of(2, Settings.lan(), seed);
        swarm.network().latency(roundTripMillis * MILLI / 2, roundTripMillis * MILLI / 2);
        swarm.run(10 * SECOND);
        return swarm;
    }

    private void start(Kind kind, int length) {
        if (kind == Kind.VALUE) {
            Entry entry = swarm.putLarge(0, "key" + sent.size(), length);
            sent.add(Objects.requireNonNull(swarm.host(0).content(entry.reference())));
            return;
        }
        byte[] body = new byte[length];
        new Random(sent.size()).nextBytes(body);
        sent.add(Bytes.of(body));
        List<Callee> callees = List.of(new Callee(Swarm.member(1).id(), Swarm.address(1)));
        CallRequest call = new CallRequest(callees, "s", sent.getLast(), 300 * SECOND, 1, false, "", CallMetadata.NONE);
        swarm.act(0, agent -> agent.calls(swarm.nowNanos()).start(sent.size(), call));
    }

    /** Returns the milliseconds until all that was started has arrived intact. */
    private long finish() {
        long startNanos = swarm.nowNanos();
        assertTrue(swarm.until(() -> countArrivals() == sent.size(), 200 * SECOND));
        assertTrue(arrived.containsAll(sent));
        return (swarm.nowNanos() - startNanos) / MILLI;
    }

    private int countArrivals() {
        queueNanosMax = Math.max(queueNanosMax, swarm.network().queueNanos(0, swarm.nowNanos()));
        for (List<Observation> all = swarm.history().observations(); seen < all.size(); seen++) {
            if (all.get(seen).event() instanceof Event.ContentFetched fetched) {
                arrived.add(fetched.bytes());
            } else if (all.get(seen).event() instanceof CallEvent.Received call) {
                arrived.add(call.body());
            }
        }
        return arrived.size();
    }

    /** Returns when each datagram with a part was sent. */
    private long[] parts() {
        return swarm.history().sendings().stream()
                .filter(each -> each.from() == 0 && each.sent().bytes().length() > 1_000)
                .mapToLong(each -> each.atNanos())
                .toArray();
    }

    private static void assertAtMost(long max, long actual, String unit) {
        assertTrue(actual <= max, actual + " " + unit);
    }

    /** A repeated Fetch brings eight parts, so a value pays more for loss than a call. */
    @ParameterizedTest
    @CsvSource({
        // kind, round trip, jitter, loss, time, parts
        "VALUE, 40, 0, 0, 400, 1000",
        "CALL, 40, 0, 0, 400, 947",
        "VALUE, 200, 0, 0, 2000, 1000",
        "CALL, 200, 0, 0, 2000, 947",
        "VALUE, 40, 0, 0.02, 1500, 1300",
        "CALL, 40, 0, 0.02, 1500, 1000",
        "VALUE, 40, 0, 0.1, 6000, 2000",
        "CALL, 40, 0, 0.1, 4000, 1150",
        "VALUE, 40, 15, 0, 800, 1050",
        "CALL, 40, 15, 0, 800, 1000"
    })
    void aMegabyteTakesFewRoundTrips(Kind kind, int roundTrip, int jitter, double loss, int millisMax, int partsMax) {
        int runs = Quick.runs(15);
        long millis = 0;
        long parts = 0;
        for (int seed = 0; seed < runs; seed++) {
            TransferTest run = new TransferTest();
            run.swarm = path(seed, roundTrip);
            run.swarm.network().loss(loss).latency(roundTrip / 2 * MILLI, (roundTrip / 2 + jitter) * MILLI);
            run.start(kind, MB);
            millis += run.finish();
            parts += run.parts().length;
        }
        assertAtMost(millisMax, millis / runs, "ms");
        assertAtMost(partsMax, parts / runs, "parts");
    }

    /** The window does not cover the four fragments that each call sends unasked. */
    @ParameterizedTest
    @CsvSource({"1, 1, 2, 11000", "1, 1, 40, 11000", "1, 8, 40, 32000", "1, 1, 200, 16000", "10, 4, 40, 4500"})
    void aSlowLinkIsFilledButQueuesLittle(int megabits, int transfers, int roundTrip, int millisMax) {
        for (Kind kind : Kind.values()) {
            TransferTest run = new TransferTest();
            run.swarm = path(2, roundTrip);
            run.swarm.network().bandwidth((long) megabits * MB, 10 * SECOND);
            int bytes = Math.min(MB, 3 * megabits * MB / transfers);
            for (int i = 0; i < transfers; i++) {
                run.start(kind, bytes);
            }
            assertAtMost(millisMax, run.finish(), "ms");
            int unaskedMillis = kind == Kind.CALL ? transfers * 4 * 10 / megabits : 0;
            assertAtMost(150 + unaskedMillis, run.queueNanosMax / MILLI, "ms in the queue");
            run.swarm.run(30 * SECOND);
            assertEquals(0, run.swarm.history().count(Event.MemberChanged.class, _ -> true));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLinkWithAShortQueueDropsFewParts(Kind kind) {
        swarm.network().bandwidth(5 * MB, 40 * MILLI);
        start(kind, MB);
        start(kind, MB);
        assertAtMost(6_000, finish(), "ms");
        assertAtMost(2_700, parts().length, "parts");
    }

    @ParameterizedTest
    @EnumSource
    void aNearSourceHasNoMoreInFlightThanASocketHolds(Kind kind) {
        swarm = path(3, 2);
        start(kind, MB);
        start(kind, MB);
        assertAtMost(100, finish(), "ms");
        long[] parts = parts();
        for (int i = 2 * 4; i + 64 < parts.length; i++) {
            assertTrue(parts[i + 64] - parts[i] >= 2 * MILLI, "part " + i);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aShortPayloadDoesNotWaitForALongOne(Kind kind) {
        swarm.network().bandwidth(MB, SECOND);
        start(kind, MB);
        swarm.run(SECOND);
        start(kind, 20_000);
        assertTrue(swarm.until(() -> countArrivals() == 1, SECOND));
        assertEquals(List.of(sent.getLast()), arrived);
    }

    @ParameterizedTest
    @EnumSource
    void aSilentSourceGetsFewRequestsAndTheTransferResumes(Kind kind) {
        start(kind, MB);
        swarm.run(200 * MILLI);
        swarm.network().only((from, _) -> from != 0);
        swarm.run(100 * MILLI);
        int before = parts().length;
        swarm.run(SECOND);
        assertAtMost(5 * Window.MIN, parts().length - before, "parts");
        swarm.network().heal();
        assertAtMost(3_000, finish(), "ms");
    }

    @Test
    void aFetchProgressesUntilItsSourceDies() {
        swarm.network().bandwidth(MB / 2, SECOND);
        Entry entry = swarm.putLarge(0, "key", MB);
        swarm.run(12 * SECOND);
        assertTrue(swarm.agent(1).fetchProgresses(swarm.nowNanos(), entry.reference(), SECOND));
        swarm.crash(0);
        swarm.run(2 * SECOND);
        assertFalse(swarm.agent(1).fetchProgresses(swarm.nowNanos(), entry.reference(), SECOND));
        assertTrue(swarm.until(() -> swarm.history().count(Event.ContentMissing.class, _ -> true) > 0, 5 * SECOND));
    }
}
