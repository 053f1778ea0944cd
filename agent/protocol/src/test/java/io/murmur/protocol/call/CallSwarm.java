package io.murmur.protocol.call;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.call.CallEvent.Completed;
import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.testing.History.Observation;
import io.murmur.protocol.testing.History.Transmission;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A swarm whose agents take calls. A call's number is its service name, so that every run can be attributed. */
final class CallSwarm {
    final Swarm swarm;
    final Map<Long, Completed> results = new HashMap<>();
    final Map<Long, Long> endedNanos = new HashMap<>();
    final List<Run> runs = new ArrayList<>();
    final List<Long> cancelled = new ArrayList<>();
    final Map<Long, List<StreamPart>> parts = new HashMap<>();
    final Map<Long, Integer> credit = new HashMap<>();
    boolean streams;
    CallMetadata metadata = CallMetadata.NONE;

    /** Replaces the number as the name of the service, unless it is empty. */
    String service = "";

    /** How each agent responds, always with the request's body. Null leaves the call running. */
    IntFunction<@Nullable CallOutcome> behaviour = _ -> CallOutcome.OK;

    private int seen;
    private long lastNumber;

    record Run(int agent, Received call) {
        long number() {
            return Long.parseLong(call.service());
        }
    }

    CallSwarm(Swarm swarm) {
        this.swarm = swarm;
    }

    static CallSwarm of(int size, long seed) {
        return new CallSwarm(Swarm.of(size, Settings.lan(), seed));
    }

    /** Its agents have the least memory for calls, 8 MiB. */
    static CallSwarm withLittleMemory(int size) {
        Settings lan = Settings.lan();
        Limits limits = new Limits(512, 1_024, 1_000, 1 << 20, 1 << 20);
        return new CallSwarm(Swarm.of(
                size, new Settings(lan.gossip(), lan.membership(), limits, lan.allowance(), lan.leaveNanos()), 1));
    }

    static Bytes body(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return Bytes.of(bytes);
    }

    /** Starts a call that tries the callees in order. */
    long start(int from, Bytes body, long timeoutNanos, boolean idempotent, int... to) {
        long number = ++lastNumber;
        List<Callee> callees = IntStream.of(to)
                .mapToObj(index -> new Callee(Swarm.member(index).id(), Swarm.address(index)))
                .toList();
        CallRequest request = new CallRequest(
                callees,
                service.isEmpty() ? Long.toString(number) : service,
                body,
                timeoutNanos,
                idempotent ? CallRequest.RUNS_MAX : 1,
                streams,
                "",
                metadata);
        swarm.act(from, agent -> agent.calls(swarm.nowNanos()).start(number, request));
        return number;
    }

    /** Makes a small call from agent 0. */
    Completed call(boolean idempotent, int... to) {
        return await(start(0, body(100), 60 * SECOND, idempotent, to));
    }

    Completed await(long number) {
        until(() -> results.containsKey(number), 3_700 * SECOND);
        return Objects.requireNonNull(results.get(number));
    }

    void run(long nanos) {
        until(() -> false, nanos);
    }

    void until(BooleanSupplier done, long nanosMax) {
        swarm.until(
                () -> {
                    handleEvents();
                    return done.getAsBoolean();
                },
                nanosMax);
    }

    void respond(int agent, Received call, CallOutcome outcome) {
        swarm.act(agent, callee -> callee.calls(swarm.nowNanos()).respond(call.id(), outcome, call.body()));
    }

    private void handleEvents() {
        List<Observation> all = swarm.history().observations();
        while (seen < all.size()) {
            Observation next = all.get(seen++);
            if (next.event() instanceof Received call) {
                CallOutcome outcome = behaviour.apply(next.agent());
                if (outcome == null || !outcome.isNotStarted()) {
                    runs.add(new Run(next.agent(), call));
                }
                if (outcome != null) {
                    respond(next.agent(), call, outcome);
                }
            } else if (next.event() instanceof Completed result) {
                assertNull(results.put(result.number(), result), "a call ends once");
                endedNanos.put(result.number(), next.atNanos());
            } else if (next.event() instanceof CallEvent.Cancelled(long id)) {
                cancelled.add(id);
            } else if (next.event() instanceof CallEvent.Parts more) {
                parts.computeIfAbsent(more.number(), _ -> new ArrayList<>()).addAll(more.parts());
            } else if (next.event() instanceof CallEvent.Credit(long id, int cost)) {
                credit.merge(id, cost, Integer::sum);
            }
        }
    }

    /** Returns the datagrams of calls that have been sent. */
    List<Transmission> traffic() {
        return swarm.history().sendings().stream()
                .filter(sent -> sent.datagram().messages().stream()
                        .anyMatch(message -> message instanceof Message.Extension
                                || (message instanceof Message.Fetch fetch && Calls.owns(fetch.content()))))
                .toList();
    }
}
