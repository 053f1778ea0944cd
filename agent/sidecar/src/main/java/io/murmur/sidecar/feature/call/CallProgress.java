package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallEvent.Completed;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.call.CallRequest;
import io.murmur.protocol.call.Callee;
import io.murmur.protocol.call.StreamPart;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.call.Callees.Candidates;
import io.murmur.sidecar.feature.call.OpenCalls.Response;
import io.murmur.sidecar.feature.call.OpenCalls.Started;
import io.murmur.sidecar.os.process.TaskThreads;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes one call from the lookup of its callees to its result. It looks for further callees only after the kernel has
 * reported that the call did not start, or that an idempotent one was lost before its first part.
 * Its steps run on any thread, one after another.
 */
final class CallProgress {
    /** The withdrawal of a worker can arrive before the registration of its successor. */
    private static final long WORKER_WAIT_NANOS = 1_000_000_000L;

    private static final long LOOKUP_PAUSE_MILLIS = 100;

    final CompletableFuture<Response> result = new CompletableFuture<>();
    final long number;

    final CallSpec spec;

    private final Started agent;
    private final CallSignals signals;
    private final long deadlineNanos;

    /** Takes the parts of the response, on the agent's event loop. Null unless the call streams. */
    private final @Nullable Consumer<StreamPart> reader;

    private final Set<Callee> tried = new HashSet<>(0);

    /** Why the call has not started. Null before its first attempt. */
    private @Nullable Problem refusal;

    /** The outcome of the last run. A later refusal must not hide it. */
    private @Nullable Problem lastRun;

    /** Those that the kernel is trying. */
    private @Nullable Candidates current;

    private long waitUntilNanos;
    private int runsLeft;
    private volatile boolean hasBody = true;

    CallProgress(
            Started agent, long number, CallSpec spec, CallSignals signals, @Nullable Consumer<StreamPart> reader) {
        this.agent = agent;
        this.number = number;
        this.spec = spec;
        this.signals = signals;
        this.reader = reader;
        deadlineNanos = agent.node().nowNanos() + spec.timeout().toNanos();
        runsLeft = spec.idempotent() ? CallRequest.RUNS_MAX : 1;
    }

    /** Tries every callee once. {@code preferred} is the agent to try first, or 0. */
    void start(long preferred) {
        reset();
        Candidates known = agent.callees().known(spec);
        if (known == null) {
            find();
        } else {
            send(preferred == 0 ? known : known.preferring(preferred));
        }
    }

    private void reset() {
        tried.clear();
        refusal = null;
        waitUntilNanos = agent.node().nowNanos() + Math.min(WORKER_WAIT_NANOS, leftNanos() / 2);
    }

    boolean mayWait() {
        return leftNanos() > WaitingCalls.TICK_NANOS && !agent.stopping().get();
    }

    /** Ends a call that can wait no longer. */
    void giveUp(@Nullable Problem lastRefusal) {
        if (agent.stopping().get()) {
            fail(OpenCalls.leaving());
        } else if (lastRefusal == null || lastRefusal.is(ProblemKind.CALLEE_BUSY)) {
            fail(Problem.of(ProblemKind.CALLEE_BUSY, "no place became free within the timeout"));
        } else {
            fail(lastRefusal);
        }
    }

    /** Returns the bytes that this frees. The call is never sent again. */
    int dropBody() {
        hasBody = false;
        return spec.body().getAndSet(Bytes.NONE).length();
    }

    void onParts(List<StreamPart> parts) {
        runsLeft = 0;
        parts.forEach(Objects.requireNonNull(reader));
    }

    /** Notes that the application has read parts of this cost. */
    void consume(int cost) {
        agent.commands().submit(calls -> calls.consume(number, cost));
    }

    private void find() {
        CompletableFuture<Candidates> found = new CompletableFuture<>();
        TaskThreads.start(signals.traced(() -> {
            try {
                found.complete(agent.callees().find(spec, tried));
            } catch (ApiException | RuntimeException e) {
                found.completeExceptionally(e);
            }
        }));
        var _ = found.orTimeout(leftNanos(), TimeUnit.NANOSECONDS).whenComplete((candidates, failure) -> {
            if (failure instanceof TimeoutException) {
                Problem late = Problem.of(ProblemKind.CALLEE_UNREACHABLE, "no callee was found within the timeout");
                fail(Objects.requireNonNullElse(refusal, late));
            } else if (failure != null && !isNoInstance(OpenCalls.problem(failure))) {
                fail(OpenCalls.problem(failure));
            } else if (failure != null || candidates.callees().isEmpty()) {
                failOrWait(refusal == null ? OpenCalls.problem(Objects.requireNonNull(failure)) : refusal);
            } else {
                send(candidates);
            }
        });
    }

    private void failOrWait(Problem problem) {
        if (spec.waits()) {
            agent.waiting().add(this, problem);
        } else if (isNoInstance(problem)
                && spec.agent().isEmpty()
                && agent.node().nowNanos() < waitUntilNanos
                && !result.isDone()) {
            tried.clear(); // a worker may be about to start at an agent that had none
            CompletableFuture.delayedExecutor(LOOKUP_PAUSE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(this::find);
        } else {
            fail(problem);
        }
    }

    private static boolean isNoInstance(Problem problem) {
        return problem.is(ProblemKind.NO_INSTANCE);
    }

    private void send(Candidates candidates) {
        agent.commands().submit(calls -> {
            Bytes body = spec.body().get(); // first, because a cancellation empties it
            if (spec.waits() && leftNanos() <= 0) {
                giveUp(refusal);
            } else if (!result.isDone()) {
                current = candidates;
                calls.start(
                        number,
                        new CallRequest(
                                candidates.callees(),
                                spec.service(),
                                body,
                                Math.clamp(leftNanos(), 1, CallRequest.TIMEOUT_NANOS_MAX),
                                runsLeft,
                                reader != null,
                                signals.forCallee(),
                                spec.metadata()));
            }
        });
    }

    long leftNanos() {
        return deadlineNanos - agent.node().nowNanos();
    }

    void onEnded(Completed ended) {
        Candidates candidates = Objects.requireNonNull(current);
        String name = candidates.names().getOrDefault(ended.callee().id(), "");
        CallOutcome outcome = ended.outcome();
        if (outcome == CallOutcome.OK) {
            if (reader != null && ended.body().length() > 0) {
                reader.accept(new StreamPart(ended.body(), false));
            }
            result.complete(new Response(ended.callee().id(), name, reader == null ? ended.body() : Bytes.NONE));
            return;
        }
        Problem problem = problem(outcome, name, ended.body().text());
        if (!outcome.isNotStarted() || !hasBody) {
            lastRun = outcome.isNotStarted() ? lastRun : problem;
            runsLeft -= ended.runs();
            if (outcome == CallOutcome.UNKNOWN && hasBody && runsLeft > 0 && leftNanos() > 0) {
                reset();
                find(); // a successor may have started meanwhile
            } else {
                fail(problem);
            }
            return;
        }
        tried.addAll(candidates.callees());
        refusal = refusal != null && refusal.is(ProblemKind.CALLEE_BUSY) ? refusal : problem;
        // An agent that does not respond may have a new address, or a successor with its name. Its workers may have
        // moved.
        boolean mayFindMore = outcome == CallOutcome.UNREACHABLE
                || (spec.agent().isEmpty() && (candidates.partial() || outcome == CallOutcome.NOT_SERVED));
        if (mayFindMore && leftNanos() > 0) {
            find();
        } else {
            failOrWait(refusal);
        }
    }

    /** @param message the callee's; may be empty */
    static Problem problem(CallOutcome outcome, String name, String message) {
        return switch (outcome) {
            case OK -> throw new IllegalArgumentException("not a failure");
            case FAILED -> Problem.of(ProblemKind.CALL_FAILED, "at " + name + ": " + message);
            case BUSY ->
                Problem.of(
                        ProblemKind.CALLEE_BUSY,
                        message.isEmpty()
                                ? name + " takes no more calls at once, and no other did"
                                : "at " + name + ": " + message);
            case NOT_SERVED -> Problem.of(ProblemKind.NO_INSTANCE, "at " + name + ": " + message);
            case UNREACHABLE -> Problem.of(ProblemKind.CALLEE_UNREACHABLE, name + " did not respond");
            case OVERLOADED ->
                Problem.of(
                        ProblemKind.CALLS,
                        "this agent's open calls are too many or too large; retry when some have ended");
            case TIMED_OUT ->
                Problem.of(ProblemKind.CALL_TIMEOUT, "no response from " + name + "; the call may have run");
            case UNKNOWN -> unknown(name, message.isEmpty() ? "it stopped responding, or has restarted" : message);
            case CANCELLED -> unknown(name, message.isEmpty() ? "this agent is stopping" : message);
        };
    }

    private static Problem unknown(String name, String why) {
        return Problem.of(ProblemKind.OUTCOME_UNKNOWN, "the call may have run at " + name + ": " + why);
    }

    private void fail(Problem problem) {
        result.completeExceptionally(new ApiException(Objects.requireNonNullElse(lastRun, problem)));
    }
}
