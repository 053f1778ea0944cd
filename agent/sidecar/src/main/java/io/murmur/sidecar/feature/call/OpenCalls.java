package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallEvent.Completed;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.call.CallRequest;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.call.Callees.Candidates;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.os.process.TaskThreads;
import io.murmur.telemetry.FeatureSignals;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The calls that this agent's applications make. Thread-safe. */
public final class OpenCalls implements Observer {
    /** What a call is counted as besides its body. */
    private static final int CALL_BYTES = 1_024;

    private final Map<Long, CompletableFuture<Completed>> attempts = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();

    /** Bounds the calls that are still finding their callees too, which the kernel does not know. */
    private final Semaphore memory =
            new Semaphore(Math.clamp(Runtime.getRuntime().maxMemory() / 8, 8 << 20, 256 << 20));

    private volatile @Nullable Started started;

    private record Started(Node node, CallCommands commands, Callees callees) {}

    /** The response to a call. */
    record Response(long agent, String agentName, Bytes body) {}

    void start(Node node, CallCommands commands, Callees callees) {
        started = new Started(node, commands, callees);
    }

    /** Starts a call without blocking. The result fails with an {@link ApiException}. Cancelling it cancels the call. */
    CompletableFuture<Response> call(CallSpec spec, FeatureSignals cause) throws ApiException {
        CallSignals signals = new CallSignals(cause, spec.service());
        try {
            return call(spec, signals);
        } catch (ApiException e) {
            signals.ended(e);
            throw e;
        }
    }

    private CompletableFuture<Response> call(CallSpec spec, CallSignals signals) throws ApiException {
        Started agent = Objects.requireNonNull(started);
        AgentCalls.requireAdmitted(agent.node);
        Lifecycle lifecycle = agent.node.view().lifecycle();
        if (lifecycle == Lifecycle.SILENT) {
            throw new ApiException(AgentCalls.duplicateIdentity());
        }
        if (lifecycle.leaving()) {
            throw new ApiException(Problem.of(ProblemKind.LEAVING, "call through another agent"));
        }
        Candidates known = agent.callees.known(spec);
        int bytes = CALL_BYTES + spec.body().length();
        if (!memory.tryAcquire(bytes)) {
            throw new ApiException(Problem.of(ProblemKind.CALLS, "retry when some have ended"));
        }
        Call call = new Call(agent, spec, signals);
        var _ = call.result.whenComplete((_, failure) -> {
            memory.release(bytes);
            signals.ended(failure);
            if (call.result.isCancelled()) {
                agent.commands.submit(calls -> calls.cancel(call.number));
            }
        });
        if (known == null) {
            call.find();
        } else {
            call.send(known, !spec.agent().isEmpty());
        }
        return call.result;
    }

    private final class Call {
        final CompletableFuture<Response> result = new CompletableFuture<>();
        final long number = numbers.incrementAndGet();
        final Started agent;
        final CallSpec spec;
        final CallSignals signals;
        final long deadlineNanos;

        Call(Started agent, CallSpec spec, CallSignals signals) {
            this.agent = agent;
            this.spec = spec;
            this.signals = signals;
            this.deadlineNanos = agent.node.nowNanos() + spec.timeout().toNanos();
        }

        void find() {
            CompletableFuture<Candidates> found = new CompletableFuture<>();
            TaskThreads.start(signals.traced(() -> {
                try {
                    found.complete(agent.callees.find(spec));
                } catch (ApiException | RuntimeException e) {
                    found.completeExceptionally(e);
                }
            }));
            var _ = found.orTimeout(deadlineNanos - agent.node.nowNanos(), TimeUnit.NANOSECONDS)
                    .whenComplete((candidates, failure) -> {
                        if (failure == null) {
                            send(candidates, false);
                        } else if (failure instanceof TimeoutException) {
                            fail(ProblemKind.CALLEE_UNREACHABLE, "no callee was found within the timeout");
                        } else {
                            result.completeExceptionally(failure);
                        }
                    });
        }

        /** @param cached whether the agent may have been replaced by another of its name, or have a new address */
        void send(Candidates candidates, boolean cached) {
            CompletableFuture<Completed> attempt = new CompletableFuture<>();
            attempts.put(number, attempt);
            var _ = attempt.thenAccept(ended -> {
                if (cached && ended.outcome() == CallOutcome.UNREACHABLE && agent.node.nowNanos() < deadlineNanos) {
                    find();
                } else {
                    end(ended, candidates.names().getOrDefault(ended.callee().id(), ""));
                }
            });
            agent.commands.submit(calls -> {
                long leftNanos = Math.clamp(deadlineNanos - agent.node.nowNanos(), 1, CallRequest.TIMEOUT_NANOS_MAX);
                if (result.isDone()) {
                    attempts.remove(number);
                } else {
                    calls.start(
                            number,
                            new CallRequest(
                                    candidates.callees(),
                                    spec.service(),
                                    spec.body(),
                                    leftNanos,
                                    spec.idempotent(),
                                    signals.forCallee(spec.traceparent())));
                }
            });
        }

        private void end(Completed ended, String name) {
            CallOutcome outcome = ended.outcome();
            String says =
                    outcome == CallOutcome.OK ? "" : new String(ended.body().toArray(), StandardCharsets.UTF_8);
            switch (outcome) {
                case OK -> result.complete(new Response(ended.callee().id(), name, ended.body()));
                case FAILED -> fail(ProblemKind.CALL_FAILED, "at " + name + ": " + says);
                case BUSY -> fail(ProblemKind.CALLEE_BUSY, name + " takes no more calls at once, and no other did");
                case NOT_SERVED -> fail(ProblemKind.NO_INSTANCE, "at " + name + ": " + says);
                case UNSUPPORTED -> fail(ProblemKind.CALLEE_RELEASE, "upgrade " + name + " to release 0.4 or later");
                case UNREACHABLE -> fail(ProblemKind.CALLEE_UNREACHABLE, name + " did not respond");
                case OVERLOADED -> fail(ProblemKind.CALLS, "retry when some have ended");
                case TIMED_OUT ->
                    fail(ProblemKind.CALL_TIMEOUT, "no response from " + name + "; the call may have run");
                case UNKNOWN, CANCELLED -> {
                    String why = says.isEmpty() ? "it stopped responding, or has restarted" : says;
                    fail(
                            ProblemKind.OUTCOME_UNKNOWN,
                            "the call may have run at " + name + ": "
                                    + (outcome == CallOutcome.CANCELLED ? "this agent is stopping" : why));
                }
            }
        }

        private void fail(ProblemKind kind, String detail) {
            result.completeExceptionally(new ApiException(Problem.of(kind, detail)));
        }
    }

    /** Returns the problem for the failure of a call's result. */
    static Problem problem(Throwable failure) {
        if (failure instanceof ApiException refused) {
            return refused.problem();
        }
        System.getLogger(OpenCalls.class.getName()).log(System.Logger.Level.ERROR, "a call failed", failure);
        return Problem.of(ProblemKind.INTERNAL, "see its log");
    }

    @Override
    public void event(Event event) {
        if (event instanceof Completed ended) {
            CompletableFuture<Completed> attempt = attempts.remove(ended.number());
            if (attempt != null) { // otherwise it is a program's
                attempt.complete(ended);
            }
        }
    }

    /** Cancels every call, so that callers and callees need not wait for a timeout when the agent stops. */
    void cancelAll(CallCommands commands) {
        commands.submit(calls -> List.copyOf(attempts.keySet()).forEach(calls::cancel));
    }
}
