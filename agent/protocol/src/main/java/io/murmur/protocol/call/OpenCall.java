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

    private final Caller caller;
    private final AgentContext local;
    private final List<Callee> untried;

    /** Null once the call has ended, so that attempts that are still closing do not retain the body. */
    private @Nullable CallRequest request;

    private @Nullable Attempt attempt;

    /** What to report if no callee is left. */
    private @Nullable Completed failure;

    private int runs;

    OpenCall(Caller caller, AgentContext local, long number, CallRequest request) {
        this.caller = caller;
        this.local = local;
        this.number = number;
        this.request = request;
        this.deadlineNanos = local.nowNanos() + request.timeoutNanos();
        this.untried = new ArrayList<>(request.callees());
    }

    boolean hasAlternative() {
        return !untried.isEmpty();
    }

    /** Starts an attempt at the best callee that has not been tried. */
    void tryNext() {
        assert runs == 0 || Objects.requireNonNull(request).idempotent() : "repeats a call that may have run";
        Callee best = Collections.min(untried, caller.preference());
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

    Bytes encode(Callee callee) {
        CallRequest open = Objects.requireNonNull(request);
        return new RecordWriter()
                .u32((int) Math.ceilDiv(Math.max(0, deadlineNanos - local.nowNanos()), 1_000_000))
                .text(local.self().name())
                .text(open.service())
                .text(callee.selector())
                .text(open.traceparent())
                .bytes(open.body())
                .toBytes();
    }

    /** Ends the call here, and at its callee. */
    void abort(CallOutcome outcome) {
        untried.clear();
        Attempt current = Objects.requireNonNull(attempt);
        if (outcome == CallOutcome.TIMED_OUT) {
            current.link.onLate();
        }
        boolean neverSent = outcome == CallOutcome.TIMED_OUT && runs == 0 && !current.mayRun();
        current.end(neverSent ? CallOutcome.UNREACHABLE : outcome, Bytes.NONE, true);
    }

    void onAttemptEnded(Callee callee, CallOutcome outcome, Bytes body) {
        CallRequest open = Objects.requireNonNull(request);
        runs += outcome.isNotStarted() ? 0 : 1;
        // "May have run" must never be hidden, and "busy" means that a retry may succeed.
        if (failure == null || !outcome.isNotStarted() || (runs == 0 && failure.outcome() != CallOutcome.BUSY)) {
            failure = new Completed(number, outcome, callee, body);
        }
        boolean mayRepeat = outcome == CallOutcome.UNKNOWN && open.idempotent() && runs < CallRequest.RUNS_MAX;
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
