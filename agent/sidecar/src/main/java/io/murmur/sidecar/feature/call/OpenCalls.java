package io.murmur.sidecar.feature.call;

import io.murmur.config.Capacity;
import io.murmur.protocol.call.CallEvent;
import io.murmur.protocol.call.CallEvent.Completed;
import io.murmur.protocol.call.CallMetadata;
import io.murmur.protocol.call.StreamPart;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.trust.access.Team;
import io.murmur.telemetry.FeatureSignals;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The calls that this agent's applications make. Thread-safe. */
public final class OpenCalls implements Observer {
    /** The only service that an agent still calls after it has drained its calls. */
    public static final String SPAN_HANDOVER = "murmur/spans/keep";

    /** What a call is counted as besides its body. */
    private static final int CALL_BYTES = 1_024;

    /** Includes those that wait. */
    private static final int OPEN_MAX = 16_384;

    private static final int BYTES_MAX = Math.clamp(Runtime.getRuntime().maxMemory() / 8, 8 << 20, 256 << 20);

    /** A quarter of what the kernel takes, in calls and in bytes. */
    private static final int TEAM_OPEN_MAX = 1_024;

    private static final int TEAM_BYTES_MAX = BYTES_MAX / 4;

    private final Map<Long, CallProgress> open = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();

    /** Bounds the calls that are still finding their callees too, which the kernel does not know. */
    private final Semaphore memory = new Semaphore(BYTES_MAX);

    /** Each team's part of that. */
    private final Map<String, Semaphore> teams = new ConcurrentHashMap<>();

    private volatile @Nullable Started started;

    /** What every call uses. */
    record Started(Node node, CallCommands commands, Callees callees, WaitingCalls waiting, AtomicBoolean stopping) {}

    /** The response to a call. */
    public record Response(long agent, String agentName, Bytes body) {}

    void start(Node node, CallCommands commands, Callees callees) {
        started = new Started(node, commands, callees, new WaitingCalls(commands), new AtomicBoolean());
    }

    /**
     * Starts a call without blocking. Its result fails with an {@link ApiException}. Cancelling that cancels the call.
     *
     * @param reader takes the response part by part, and must not block; null for a joined response
     */
    CallProgress call(CallSpec spec, FeatureSignals cause, @Nullable Consumer<StreamPart> reader) throws ApiException {
        CallSignals signals = CallSignals.calling(
                cause,
                spec.service(),
                spec.metadata().principal(),
                spec.traceparent(),
                spec.body().get());
        try {
            String team = Team.ofJob(spec.metadata().principal());
            return team.isEmpty() ? open(spec, signals, reader) : openFor(team, spec, signals, reader);
        } catch (ApiException e) {
            signals.ended(e);
            throw e;
        }
    }

    /** Calls a built-in service at the agent with a name or id. */
    public CompletableFuture<Response> call(
            String service, String agent, Bytes body, Duration timeout, FeatureSignals cause) throws ApiException {
        CallSpec spec = new CallSpec(
                service, agent, List.of(), timeout, false, false, "", CallMetadata.NONE, new AtomicReference<>(body));
        return call(spec, cause, null).result;
    }

    /** Calls a built-in service at a member, which therefore needs no search. The call is not traced or measured. */
    public CompletableFuture<Response> call(String service, Member agent, Bytes body, Duration timeout)
            throws ApiException {
        String id = Encodings.hex(agent.id());
        Objects.requireNonNull(started).callees.remember(id, agent);
        return call(service, id, body, timeout, FeatureSignals.NONE);
    }

    private CallProgress openFor(String team, CallSpec spec, CallSignals signals, @Nullable Consumer<StreamPart> reader)
            throws ApiException {
        Semaphore own = teams.computeIfAbsent(team, _ -> new Semaphore(TEAM_BYTES_MAX));
        int bytes = Math.max(TEAM_BYTES_MAX / TEAM_OPEN_MAX, spec.body().get().length());
        if (!own.tryAcquire(bytes)) {
            throw new ApiException(
                    ProblemKind.TEAM_LIMIT,
                    "the team " + team + " has " + TEAM_OPEN_MAX + " open calls at this agent, or "
                            + Capacity.size(TEAM_BYTES_MAX) + " in them");
        }
        try {
            CallProgress call = open(spec, signals, reader);
            var _ = call.result.whenComplete((_, _) -> own.release(bytes));
            return call;
        } catch (ApiException e) {
            own.release(bytes);
            throw e;
        }
    }

    private CallProgress open(CallSpec spec, CallSignals signals, @Nullable Consumer<StreamPart> reader)
            throws ApiException {
        Started agent = Objects.requireNonNull(started);
        AgentCalls.requireAdmitted(agent.node);
        Lifecycle lifecycle = agent.node.view().lifecycle();
        if (lifecycle == Lifecycle.SILENT) {
            throw new ApiException(AgentCalls.duplicateIdentity());
        }
        if (lifecycle.leaving() || (agent.stopping.get() && !spec.service().equals(SPAN_HANDOVER))) {
            throw new ApiException(leaving());
        }
        if (open.size() >= OPEN_MAX) {
            throw new ApiException(ProblemKind.CALLS, OPEN_MAX + " calls are running or waiting");
        }
        if (!memory.tryAcquire(CALL_BYTES + spec.body().get().length())) {
            throw new ApiException(
                    ProblemKind.CALLS, "their bodies take an eighth of the heap; retry when some have ended");
        }
        CallProgress call = new CallProgress(agent, numbers.incrementAndGet(), spec, signals, reader);
        open.put(call.number, call);
        var _ = call.result.whenComplete((response, failure) -> {
            open.remove(call.number);
            memory.release(CALL_BYTES + call.dropBody());
            signals.ended(failure);
            if (call.result.isCancelled()) {
                agent.commands.submit(calls -> calls.cancel(call.number));
            }
            if (spec.waits()) {
                agent.waiting.remove(call, failure == null ? response.agent() : 0);
            }
        });
        if (spec.waits()) {
            agent.waiting.add(call, null);
        } else {
            call.start(0);
        }
        return call;
    }

    static Problem leaving() {
        return Problem.of(ProblemKind.LEAVING, "the call did not start; make it through another agent");
    }

    /** Returns the problem for the failure of a call's result. */
    public static Problem problem(Throwable failure) {
        if (failure instanceof ApiException refused) {
            return refused.problem();
        }
        System.getLogger(OpenCalls.class.getName()).log(System.Logger.Level.ERROR, "a call failed", failure);
        return Problem.of(ProblemKind.INTERNAL, "see its log");
    }

    @Override
    public void event(Event event) {
        // Other numbers are those of a program's calls, or of cancelled ones.
        if (event instanceof Completed ended) {
            Optional.ofNullable(open.get(ended.number())).ifPresent(call -> call.onEnded(ended));
        } else if (event instanceof CallEvent.Parts next) {
            Optional.ofNullable(open.get(next.number())).ifPresent(call -> call.onParts(next.parts()));
        } else if (event instanceof CallEvent.Pinned(long number)) {
            Optional.ofNullable(open.get(number)).ifPresent(call -> memory.release(call.dropBody()));
        }
    }

    int count() {
        return open.size();
    }

    CallCommands commands() {
        return Objects.requireNonNull(started).commands;
    }

    /** Refuses new calls, and those that wait. */
    void stop() {
        Objects.requireNonNull(started).stopping.set(true);
    }

    /** Cancels every call, so that callers and callees need not wait for a timeout when the agent stops. */
    void cancelAll() {
        commands().submit(calls -> List.copyOf(open.keySet()).forEach(calls::cancel));
    }
}
