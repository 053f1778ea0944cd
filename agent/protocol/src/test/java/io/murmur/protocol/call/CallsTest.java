package io.murmur.protocol.call;

import static io.murmur.protocol.call.CallSwarm.body;
import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.call.CallEvent.Completed;
import io.murmur.protocol.call.CallSwarm.Run;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.SendBudget;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Mutations;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallsTest {
    private static final int MIB = CallRequest.BODY_BYTES_MAX;

    private final CallSwarm calls = CallSwarm.of(5, 1);
    private final Swarm swarm = calls.swarm;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1_055, 1_056, 4_223, 4_224, 70_000, MIB})
    void bodiesArriveIntactAtAnotherAgentAndAtTheCallerItself(int length) {
        for (int callee = 0; callee < 2; callee++) {
            Completed result = calls.await(calls.start(0, body(length), SECOND, false, callee));
            assertEquals(CallOutcome.OK, result.outcome());
            assertEquals(body(length), result.body());
        }
        assertEquals("agent-0", calls.runs.getLast().call().callerName());
    }

    @Test
    void aSmallCallTakesFourDatagramsOrTwoRightAfterAnother() {
        calls.call(false, 1);
        assertEquals(4, calls.traffic().size());
        calls.call(false, 1);
        calls.run(60 * SECOND);
        assertEquals(6, calls.traffic().size());
    }

    @Test
    void aCalleeThatDiedEarlierIsSkippedBeforeTheSwarmKnows() {
        calls.call(false, 1);
        swarm.crash(1);
        calls.run(SECOND);
        assertEquals(Swarm.member(2).id(), calls.call(false, 1, 2).callee().id());
        assertEquals(CallOutcome.UNREACHABLE, calls.call(false, 1).outcome());
    }

    @Test
    void aRefusedCallGoesOnAndReportsBusyIfAnyCalleeWas() {
        calls.behaviour = agent -> List.of(CallOutcome.OK, CallOutcome.BUSY, CallOutcome.NOT_SERVED)
                .get(agent % 3);
        assertEquals(CallOutcome.OK, calls.call(false, 1, 2, 3).outcome());
        assertEquals(CallOutcome.BUSY, calls.call(false, 1, 2).outcome());
        assertEquals(CallOutcome.NOT_SERVED, calls.call(false, 2).outcome());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAnIdempotentCallGoesOnWhenItsCalleeDies(boolean idempotent) {
        calls.behaviour = agent -> agent == 1 ? null : CallOutcome.OK;
        long number = calls.start(0, body(10), 3_600 * SECOND, idempotent, 1, 2);
        calls.run(30 * SECOND);
        swarm.crash(1);
        calls.until(() -> Swarm.status(swarm.agent(0), 1) == Status.DEAD, 60 * SECOND);
        calls.run((idempotent ? 2 : 31) * SECOND);
        assertTrue(calls.results.containsKey(number));
        assertEquals(
                idempotent ? CallOutcome.OK : CallOutcome.UNKNOWN,
                calls.await(number).outcome());
        assertEquals(idempotent ? 2 : 1, calls.runs.size());
    }

    @Test
    void anIdempotentCallRunsAtMostThreeTimesAndNeverHidesThatItRan() {
        calls.behaviour = agent -> agent == 0 ? CallOutcome.BUSY : CallOutcome.UNKNOWN;
        assertEquals(CallOutcome.UNKNOWN, calls.call(true, 1, 2, 3, 4).outcome());
        assertEquals(3, calls.runs.size());
        assertEquals(CallOutcome.UNKNOWN, calls.call(true, 1, 0).outcome());
    }

    @Test
    void aCalleeWhoseCallTimedOutIsTriedLastForAWhile() {
        calls.behaviour = _ -> null;
        calls.await(calls.start(0, body(10), SECOND, false, 1, 2));
        calls.behaviour = _ -> CallOutcome.OK;
        assertEquals(Swarm.member(2).id(), calls.call(false, 1, 2).callee().id());
        calls.run(31 * SECOND);
        assertEquals(Swarm.member(1).id(), calls.call(false, 1, 2).callee().id());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aCallSurvivesACutThatGetsEitherAgentDeclaredDead(int cut) {
        calls.behaviour = _ -> null;
        long number = calls.start(0, body(10), 60 * SECOND, false, 1, 2);
        calls.run(SECOND);
        swarm.network().only((from, to) -> from != cut && to != cut);
        calls.run(25 * SECOND);
        assertEquals(Status.DEAD, Swarm.status(swarm.agent(1 - cut), cut));
        calls.respond(1, calls.runs.getFirst().call(), CallOutcome.OK);
        swarm.network().heal();
        assertEquals(CallOutcome.OK, calls.await(number).outcome());
        assertEquals(1, calls.runs.size());
    }

    @Test
    void aFailingCalleeLosesItsCallsEvenToBusyOnesAndRegainsThem() {
        calls.service = "job";
        calls.behaviour = agent -> agent == 1 ? CallOutcome.FAILED : CallOutcome.BUSY;
        for (int i = 0; i < 600; i++) {
            calls.call(false, 1, 2);
            calls.run(100 * MILLI);
        }
        assertTrue(calls.runs.size() <= 12, calls.runs.size() + " failed");
        assertEquals(CallOutcome.FAILED, calls.call(false, 1).outcome(), "the only callee is still tried");
        calls.behaviour = _ -> CallOutcome.OK;
        calls.service = "other";
        assertEquals(Swarm.member(1).id(), calls.call(false, 1, 2).callee().id());
        calls.service = "job";
        assertEquals(Swarm.member(2).id(), calls.call(false, 1, 2).callee().id());
        calls.run(16 * SECOND);
        for (int i = 0; i < 3; i++) {
            assertEquals(Swarm.member(1).id(), calls.call(false, 1, 2).callee().id());
        }
    }

    @Test
    void oneTimeoutDoesNotRankACalleeBehindOneThatKeepsFailing() {
        calls.service = "job";
        calls.behaviour = _ -> null;
        calls.await(calls.start(0, body(10), SECOND, false, 2));
        calls.behaviour = agent -> agent == 1 ? CallOutcome.FAILED : CallOutcome.OK;
        for (int i = 0; i < 5; i++) {
            calls.call(false, 1);
        }
        assertEquals(CallOutcome.OK, calls.call(false, 1, 2).outcome());
    }

    @Test
    void aHangingCalleeLosesItsCallsEvenToBusyOnes() {
        calls.service = "job";
        calls.behaviour = agent -> agent == 1 ? null : CallOutcome.BUSY;
        for (int i = 0; i < 20; i++) {
            calls.await(calls.start(0, body(10), SECOND, false, 1, 2));
        }
        assertEquals(5, calls.runs.size());
    }

    @Test
    void aRestartedCalleeDoesNotRunARequestAgain() {
        calls.behaviour = _ -> null;
        long number = calls.start(0, body(10), 60 * SECOND, false, 1);
        calls.run(10 * MILLI);
        Bytes request = calls.traffic().getLast().sent().bytes();
        swarm.crash(1);
        swarm.reboot(1, true, 0);
        calls.start(0, body(10), 60 * SECOND, false, 1);
        calls.run(2 * SECOND);
        calls.start(0, body(10), 60 * SECOND, false, 1);
        calls.run(SECOND);
        swarm.deliver(Swarm.address(0), 1, request, 0);
        calls.run(SECOND);
        assertEquals(CallOutcome.UNKNOWN, calls.await(number).outcome());
        assertEquals(List.of(1L, 3L), calls.runs.stream().map(Run::number).toList());
    }

    @Test
    void cancellationAndTheDeadlineReachTheCalleeDespiteLoss() {
        calls.behaviour = _ -> null;
        long cancelled = calls.start(0, body(10), 60 * SECOND, false, 1);
        long late = calls.start(0, body(10), 5 * SECOND, false, 1);
        long startNanos = swarm.nowNanos();
        calls.run(SECOND);
        swarm.network().loss(1);
        swarm.act(0, agent -> agent.calls(swarm.nowNanos()).cancel(cancelled));
        swarm.network().heal();
        calls.run(300 * MILLI);
        assertEquals(CallOutcome.CANCELLED, calls.await(cancelled).outcome());
        assertEquals(1, calls.cancelled.size());
        assertEquals(CallOutcome.TIMED_OUT, calls.await(late).outcome());
        assertEquals(startNanos + 5 * SECOND, swarm.nowNanos());
        calls.run(10 * MILLI);
        assertEquals(2, calls.cancelled.size());
    }

    @Test
    void aCallOfAnHourSurvivesLossAndEndsWithItsCallerInAnotherGroup() {
        CallSwarm groups = new CallSwarm(Swarm.ofGroups(Settings.lan(), 1, 1, 1));
        groups.behaviour = _ -> null;
        groups.swarm.network().loss(0.1);
        long number = groups.start(0, body(10), 3_600 * SECOND, false, 1);
        groups.start(0, body(10), 3_600 * SECOND, false, 1);
        groups.run(3_500 * SECOND);
        groups.runs.stream()
                .filter(run -> run.number() == number)
                .forEach(run -> groups.respond(1, run.call(), CallOutcome.OK));
        assertEquals(CallOutcome.OK, groups.await(number).outcome());
        groups.swarm.crash(0);
        groups.run(36 * SECOND);
        assertEquals(1, groups.cancelled.size());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void aMebibyteGoesBothWaysOverABadLinkWithoutSuspicion(long seed) {
        CallSwarm far = CallSwarm.of(2, seed);
        far.swarm.network().latency(38 * MILLI, 42 * MILLI).loss(0.05);
        assertEquals(
                body(MIB),
                far.await(far.start(0, body(MIB), 10 * SECOND, false, 1)).body());
        long bytes = far.traffic().stream()
                .mapToLong(sent -> sent.sent().bytes().length() + SendBudget.OVERHEAD_BYTES)
                .sum();
        assertTrue(bytes < 1.5 * 2 * MIB, bytes + " bytes");
        far.run(120 * SECOND);
        assertEquals(0, far.swarm.history().count(Event.MemberChanged.class, _ -> true));
    }

    @Test
    void manyLongRequestsToOneCalleeHaveABoundedNumberOfPartsInFlight() {
        List<Long> numbers = IntStream.range(0, 20)
                .mapToObj(i -> calls.start(1 + i % 4, body(200_000), 10 * SECOND, false, 0))
                .toList();
        swarm.network().latency(5 * MILLI, 5 * MILLI);
        numbers.forEach(
                number -> assertEquals(CallOutcome.OK, calls.await(number).outcome()));
        long[] sent = calls.traffic().stream()
                .filter(datagram ->
                        datagram.from() != 0 && datagram.sent().bytes().length() > 1_000)
                .mapToLong(datagram -> datagram.atNanos())
                .skip(20 * 4)
                .toArray();
        for (int i = 0; i + 256 < sent.length; i++) {
            assertTrue(sent[i + 256] - sent[i] >= 5 * MILLI, "part " + i);
        }
    }

    @Test
    void aCallerRefusesMoreThanItsMemoryAllowsAndRecovers() {
        calls.behaviour = _ -> null;
        Bytes body = body(MIB);
        swarm.crash(1);
        for (int i = 0; i < 70; i++) {
            calls.start(0, body, SECOND, false, 1);
        }
        assertEquals(CallOutcome.OVERLOADED, calls.await(70).outcome());
        assertEquals(CallOutcome.UNREACHABLE, calls.await(1).outcome());
        calls.behaviour = _ -> CallOutcome.OK;
        assertEquals(body, calls.await(calls.start(0, body, SECOND, false, 2)).body());
    }

    @Test
    void aMessageReachesOnlyTheAgentThatItNames() {
        for (int named = 1; named <= 2; named++) {
            long id = Swarm.member(named).id();
            swarm.act(0, agent -> agent.calls(swarm.nowNanos()).send(id, Swarm.address(1), body(1_000)));
        }
        calls.run(SECOND);
        assertEquals(
                List.of(new CallEvent.Message(Swarm.member(0).id(), Swarm.address(0), body(1_000))),
                swarm.history().events(CallEvent.Message.class).toList());
    }

    @Test
    void changedDatagramsDoNotStopAnAgent() {
        calls.call(false, 1);
        calls.await(calls.start(0, body(30_000), SECOND, false, 1));
        Mutations mutations = new Mutations(
                1,
                calls.traffic().stream()
                        .map(sent -> sent.sent().bytes().toArray())
                        .toList());
        calls.behaviour = _ -> CallOutcome.BUSY;
        for (int i = 0; i < 20_000; i++) {
            swarm.deliver(Swarm.address(i % 2), 1 - i % 2, Bytes.of(mutations.next()), i * 10_000L);
        }
        calls.run(60 * SECOND);
        calls.behaviour = _ -> CallOutcome.OK;
        assertEquals(
                body(MIB),
                calls.await(calls.start(0, body(MIB), SECOND, false, 1)).body());
    }

    @Test
    void theOutcomeIsUnknownAtTheDeadlineIfTheCalleeHasDied() {
        calls.behaviour = _ -> null;
        long deadlineNanos = swarm.nowNanos() + 15 * SECOND;
        long number = calls.start(0, body(10), 15 * SECOND, false, 1);
        calls.run(SECOND);
        swarm.crash(1);
        assertEquals(CallOutcome.UNKNOWN, calls.await(number).outcome());
        assertEquals(deadlineNanos, swarm.nowNanos());
    }
}
