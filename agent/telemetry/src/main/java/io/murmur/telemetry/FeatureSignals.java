package io.murmur.telemetry;

import io.murmur.protocol.state.Entry;
import io.murmur.schema.MurmurAttributes.AggregateOperation;
import io.murmur.schema.MurmurAttributes.CallOutcome;
import io.murmur.schema.MurmurAttributes.CallSide;
import io.murmur.schema.MurmurAttributes.CensusOutcome;
import io.murmur.schema.MurmurAttributes.CensusRejection;
import io.murmur.schema.MurmurAttributes.CheckKind;
import io.murmur.schema.MurmurAttributes.DnsOutcome;
import io.murmur.schema.MurmurAttributes.HandlerOutcome;
import io.murmur.schema.MurmurAttributes.HandlerTrigger;
import io.murmur.schema.MurmurAttributes.KeyringStep;
import io.murmur.schema.MurmurAttributes.LockOperation;
import io.murmur.schema.MurmurAttributes.LockOutcome;
import io.murmur.schema.MurmurAttributes.MergingKind;
import io.murmur.schema.MurmurAttributes.MergingOutcome;
import io.murmur.schema.MurmurAttributes.QueryOutcome;
import io.murmur.schema.MurmurAttributes.QueryResponder;
import io.murmur.schema.MurmurAttributes.StreamKind;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the operations that a host runs outside the kernel. Call a method when its operation has just ended, with its
 * duration. An {@code error} is one of a few fixed words, and empty on success. Thread-safe.
 */
public interface FeatureSignals {
    /** Records nothing, and loads no class of OpenTelemetry. */
    FeatureSignals NONE = new FeatureSignals() {};

    /**
     * Returns signals for the work that an event or query causes, whose spans join the trace of its entry. Call it soon
     * after {@link Telemetry} has recorded the entry's write or arrival.
     */
    default FeatureSignals causedBy(Entry entry) {
        return this;
    }

    /** Returns signals for work of the current thread's request, which may end on another thread. */
    default FeatureSignals causedByRequest() {
        return this;
    }

    /**
     * Returns signals for an application's operation that has no request of its own. It is sampled and limited as a
     * request is.
     *
     * @param traceparent well-formed, or empty
     */
    default FeatureSignals causedByApplication(String traceparent) {
        return this;
    }

    /**
     * Returns signals for work that another agent requests.
     *
     * @param traceparent that of its span, well-formed; empty if it has none, and then this work has none either
     * @param privateSpan the id of its span if that {@link #isPrivate}, and the context is therefore its parent's; else 0
     */
    default FeatureSignals causedByPeer(String traceparent, long privateSpan) {
        return this;
    }

    /**
     * Returns signals for one operation that has yet to start, and that other work refers to. The ids of its span are
     * fixed now, and the span is recorded by the next call.
     */
    default FeatureSignals begin() {
        return this;
    }

    /** Begins an operation whose span has this id, if its cause is traced. */
    default FeatureSignals begin(long span) {
        return this;
    }

    /** Returns whether this work is in an application's trace but not exported, so that no program may continue it. */
    default boolean isPrivate() {
        return false;
    }

    /** Returns the W3C {@code traceparent} of the operation that has begun, or null if it is not traced. */
    default @Nullable String traceparent() {
        return null;
    }

    /** Runs a part of the operation that has begun. Commands to the agent join its trace. */
    default <T> T within(Supplier<T> work) {
        return work.get();
    }

    /** Records that the causing entry is passed to a stream. Returns that span's {@code traceparent}, or null. */
    default @Nullable String delivered(StreamKind stream) {
        return null;
    }

    /**
     * Records the response to a DNS query that has begun.
     *
     * @param name null if the query is not for this agent's domain
     */
    default void resolved(DnsOutcome outcome, @Nullable String name) {}

    /** Records a service's health check. */
    default void checked(CheckKind kind, String service, String error, long nanos) {}

    /** Records a handler's run. */
    default void handled(HandlerTrigger trigger, HandlerRun run, long nanos) {}

    /** Records a query that this agent sent. Call it on the request's thread. */
    default void queried(QueryOutcome outcome, int responses, long nanos) {}

    /** Records this agent's response to a query. */
    default void responded(QueryResponder responder, long nanos) {}

    /** Records a call that has begun. Its service may be empty, and so is its job unless a team made it. */
    default void called(CallSide side, String service, String job, CallOutcome outcome, String error, long nanos) {}

    /** Records an operation on a lock. Call it on the request's thread. */
    default void locked(LockOperation operation, LockOutcome outcome, String error, long nanos) {}

    /** Records a step of the ledger's administration. Call it on the request's thread. */
    default void administered(String error, long nanos) {}

    /** Records a change of the swarm's keys. Call it on the request's thread. */
    default void keysChanged(KeyringStep step, String error, long nanos) {}

    /** Records an operation on an aggregate. Its error is {@code refused}, {@code failed} or {@code partial}. */
    default void aggregated(AggregateOperation operation, String error, long nanos) {}

    /** Records a request to change a value that merges. */
    default void merged(MergingKind kind, MergingOutcome outcome) {}

    /** Counts a census that has closed. */
    default void censusClosed(CensusOutcome outcome) {}

    /** Counts a rejected message or entry of a census. */
    default void censusRejected(CensusRejection reason) {}

    /**
     * How a handler's run ended.
     *
     * @param exitCode negative if the command did not exit
     */
    record HandlerRun(HandlerOutcome outcome, int exitCode, String error) {
        public static final HandlerRun QUEUE_FULL = new HandlerRun(HandlerOutcome.DROPPED, -1, "queue_full");
        public static final HandlerRun EXPIRED = new HandlerRun(HandlerOutcome.DROPPED, -1, "expired");
        public static final HandlerRun NOT_STARTED = new HandlerRun(HandlerOutcome.FAILED, -1, "not_started");
        public static final HandlerRun TIMED_OUT = new HandlerRun(HandlerOutcome.FAILED, -1, "timeout");

        public static HandlerRun exited(int code) {
            return code == 0
                    ? new HandlerRun(HandlerOutcome.SUCCEEDED, code, "")
                    : new HandlerRun(HandlerOutcome.FAILED, code, "exit_code");
        }
    }
}
