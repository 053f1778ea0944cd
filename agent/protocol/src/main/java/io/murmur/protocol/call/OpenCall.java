package io.murmur.protocol.call;

import io.murmur.protocol.call.CallEvent.Completed;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A call that has no outcome yet. Decides whether it goes to another callee. */
final class OpenCall {
    final long number;
    final long deadlineNanos;
    final boolean streams;
    private final String service;

    private final Caller caller;
    private final AgentContext local;
    private final List<Callee> untried;

    /** Null once the call is pinned or has ended, so that its attempts do not retain the body. */
    private @Nullable CallRequest request;

    @Nullable
    Attempt attempt;

    /** What to report if no callee is left. */
    private @Nullable Completed failure;

    private int runs;
    private int runsMax;

    OpenCall(Caller caller, AgentContext local, long number, CallRequest request) {
        this.caller = caller;
        this.local = local;
        this.number = number;
        this.request = request;
        this.streams = request.streams();
        this.service = request.service();
        this.runsMax = request.runsMax();
        this.deadlineNanos = local.nowNanos() + request.timeoutNanos();
        this.untried = new ArrayList<>(request.callees());
    }

    boolean hasAlternative() {
        return !untried.isEmpty();
    }

    /** Returns whether the call could go to another agent, although it may have run at this one. */
    boolean mayLeave(Callee current) {
        return runs + 1 < runsMax && untried.stream().anyMatch(other -> other.id() != current.id());
    }

    Link.Workers workers(Callee callee) {
        return new Link.Workers(service, callee.selector());
    }

    /** Another run would repeat these parts, so this one is the last. */
    void onParts(List<StreamPart> parts) {
        runsMax = runs + 1;
        untried.clear();
        local.observe(new CallEvent.Parts(number, parts));
    }

    /** Pins the call to a callee that has its request. A burst must not cost its own idempotent calls their retries. */
    void yieldTo(@Nullable String otherService) {
        boolean isLong = request != null && request.body().length() >= CallMessage.FRAGMENT_BYTES;
        boolean spared = runs + 1 < runsMax && service.equals(otherService);
        if (isLong && !spared && request != null && attempt != null && attempt.isDelivered) {
            caller.context.hold(-Caller.bytes(request));
            request = null;
            attempt.request = Bytes.NONE;
            untried.clear();
            local.observe(new CallEvent.Pinned(number));
        }
    }

    /** Starts an attempt at the best callee that has not been tried. */
    void tryNext() {
        assert runs < runsMax : "repeats a call that may have run";
        Callee best = Collections.min(untried, caller.preference(this));
        untried.remove(best);
        Attempt next = caller.attempt(this, best);
        attempt = next;
        if (next.link.isFresh()) {
            next.send();
        } else {
            next.link.waiting.add(next);
            next.link.open(local.nowNanos());
        }
    }

    boolean hasPrincipal() {
        return request != null && !request.metadata().principal().isEmpty();
    }

    Bytes encode(Callee callee, boolean extended) {
        CallRequest open = Objects.requireNonNull(request);
        RecordWriter to = new RecordWriter()
                .u32((int) Math.ceilDiv(Math.max(0, deadlineNanos - local.nowNanos()), 1_000_000))
                .text(local.self().name())
                .text(open.service())
                .text(callee.selector())
                .text(open.traceparent());
        if (extended) {
            to.sized(open.metadata().encode()).sized(local.host().callNote(callee.id()));
        }
        return to.bytes(open.body()).toBytes();
    }

    /** Ends the call here, and at its callee. */
    void abort(CallOutcome outcome) {
        untried.clear();
        Attempt current = Objects.requireNonNull(attempt);
        if (outcome == CallOutcome.TIMED_OUT) {
            current.link.onLate();
        }
        boolean neverSent = outcome == CallOutcome.TIMED_OUT && runs == 0 && !current.mayRun();
        CallOutcome sent = outcome == CallOutcome.TIMED_OUT && current.isCalleeGone() ? CallOutcome.UNKNOWN : outcome;
        current.end(neverSent ? CallOutcome.UNREACHABLE : sent, Bytes.NONE, true);
    }

    void onAttemptEnded(Callee callee, CallOutcome outcome, Bytes body) {
        CallRequest open = request;
        runs += outcome.isNotStarted() ? 0 : 1;
        // "May have run" must never be hidden, and "busy" means that a retry may succeed.
        if (failure == null || !outcome.isNotStarted() || (runs == 0 && failure.outcome() != CallOutcome.BUSY)) {
            failure = new Completed(number, outcome, callee, body, runs);
        }
        if (outcome == CallOutcome.BUSY && caller.state(this, callee) != Breaker.State.OPEN) {
            // A callee that fails at once always has room, and would get all that the others refuse.
            untried.removeIf(other -> caller.state(this, other) == Breaker.State.OPEN);
        }
        boolean mayRepeat = outcome == CallOutcome.UNKNOWN && runs < runsMax;
        if (hasAlternative() && (outcome.isNotStarted() || mayRepeat)) {
            tryNext();
        } else {
            Completed result = failure;
            request = null;
            failure = null;
            caller.complete(open, result);
        }
    }
}
