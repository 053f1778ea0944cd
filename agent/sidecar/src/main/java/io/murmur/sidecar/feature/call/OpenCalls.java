package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallEvent.Completed;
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
import io.murmur.telemetry.FeatureSignals;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The calls that this agent's applications make. Thread-safe. */
public final class OpenCalls implements Observer {
    /** What a call is counted as besides its body. */
    private static final int CALL_BYTES = 1_024;

    private final Map<Long, Consumer<Completed>> attempts = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();

    /** Bounds the calls that are still finding their callees too, which the kernel does not know. */
    private final Semaphore memory =
            new Semaphore(Math.clamp(Runtime.getRuntime().maxMemory() / 8, 8 << 20, 256 << 20));

    private volatile @Nullable Started started;

    /** What every call uses. */
    record Started(Node node, CallCommands commands, Callees callees, Map<Long, Consumer<Completed>> attempts) {}

    /** The response to a call. */
    record Response(long agent, String agentName, Bytes body) {}

    void start(Node node, CallCommands commands, Callees callees) {
        started = new Started(node, commands, callees, attempts);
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
            throw new ApiException(Problem.of(
                    ProblemKind.CALLS, "their bodies take an eighth of the heap; retry when some have ended"));
        }
        CallProgress call = new CallProgress(agent, numbers.incrementAndGet(), spec, signals);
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
            call.send(known);
        }
        return call.result;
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
            Consumer<Completed> attempt = attempts.remove(ended.number());
            if (attempt != null) { // otherwise it is a program's
                attempt.accept(ended);
            }
        }
    }

    /** Cancels every call, so that callers and callees need not wait for a timeout when the agent stops. */
    void cancelAll(CallCommands commands) {
        commands.submit(calls -> List.copyOf(attempts.keySet()).forEach(calls::cancel));
    }
}
