package io.murmur.protocol.call;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.call.CallSwarm.Run;
import io.murmur.protocol.wire.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two idempotent calls that do not end have taken agent 0's memory for requests. */
class RequestMemoryTest {
    private static final Bytes BODY = CallSwarm.body(1_000_000);

    private final CallSwarm calls = CallSwarm.withLittleMemory(3);

    @BeforeEach
    void stall() {
        calls.behaviour = _ -> null;
        calls.service = "stalled";
        for (int i = 0; i < 2; i++) {
            calls.start(0, BODY, 600 * SECOND, true, 1, 2);
            calls.run(5 * SECOND);
        }
        calls.behaviour = _ -> CallOutcome.OK;
    }

    @ParameterizedTest
    @CsvSource({"0,1,OK", "0,0,UNKNOWN", "1,0,BUSY"})
    void theOldestGivesUpItsRequestAndKeepsRunningAtItsCallee(int from, int to, CallOutcome outcome) {
        calls.service = "other";
        assertEquals(
                BODY,
                calls.await(calls.start(from, BODY, 10 * SECOND, false, to)).body());
        assertEquals(outcome, end(1, outcome));
        assertEquals(3, calls.runs.size());
        assertEquals(CallOutcome.OK, end(2, CallOutcome.UNKNOWN));
    }

    @Test
    void aBurstCostsItsOwnCallsNoRetry() {
        assertEquals(
                CallOutcome.OVERLOADED,
                calls.await(calls.start(0, BODY, SECOND, true, 1)).outcome());
        assertEquals(CallOutcome.OK, end(1, CallOutcome.UNKNOWN));
    }

    @Test
    void requestsInTransitAreKeptUnderLoss() {
        calls.service = "other";
        calls.swarm.network().loss(0.2);
        for (int i = 0; i < 200; i++) {
            calls.start(0, BODY, 600 * SECOND, false, 1);
            calls.run(SECOND / 5);
        }
        for (long number = 3; number < 203; number++) {
            CallOutcome outcome = calls.await(number).outcome();
            assertEquals(outcome.isNotStarted() ? CallOutcome.OVERLOADED : CallOutcome.OK, outcome);
        }
    }

    private CallOutcome end(int number, CallOutcome response) {
        Run run = calls.runs.get(number - 1);
        calls.respond(run.agent(), run.call(), response);
        return calls.await(number).outcome();
    }
}
