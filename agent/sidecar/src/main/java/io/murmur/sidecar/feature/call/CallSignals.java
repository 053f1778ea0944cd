package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.schema.MurmurAttributes.CallOutcome;
import io.murmur.schema.MurmurAttributes.CallSide;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.telemetry.FeatureSignals;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** The span and the duration of one call, at its caller or at a callee. */
final class CallSignals {
    /**
     * Follows the context in a request if it is that of the calling agent's span. A callee traces no other call, so
     * that only the caller's agent sheds, and a trace is complete or absent.
     */
    private static final String RECORDED = "+";

    private final FeatureSignals signals;
    private final String service;
    private final long startNanos = System.nanoTime();
    private boolean cancelled;

    CallSignals(FeatureSignals cause, String service) {
        this.signals = cause.begin();
        this.service = service;
    }

    static CallSignals serving(FeatureSignals recorder, Received call) {
        return new CallSignals(
                recorder.causedByPeer(call.traceparent().endsWith(RECORDED) ? context(call) : ""), call.service());
    }

    private static String context(Received call) {
        return CallSpec.validOrEmpty(call.traceparent().replace(RECORDED, ""));
    }

    /** Returns the context to send to the callee. */
    String forCallee(String application) {
        String own = signals.traceparent();
        return own == null ? application : own + RECORDED;
    }

    /** Returns a call with the context that its worker continues. */
    Received forWorker(Received call) {
        String own = signals.traceparent();
        return call.traceparent().isEmpty() ? call : call.with(own == null ? context(call) : own, call.timeoutNanos());
    }

    /** Returns a task whose lookups are in the call's trace. */
    Runnable traced(Runnable task) {
        return () -> signals.within(() -> {
            task.run();
            return true;
        });
    }

    /** Records the end at the caller. */
    void ended(@Nullable Throwable failure) {
        String error = switch (failure) {
            case null -> "";
            case CancellationException _ -> "cancelled";
            case ApiException e ->
                e.problem()
                        .type()
                        .substring(e.problem().type().lastIndexOf(':') + 1)
                        .replace('-', '_');
            default -> "internal";
        };
        CallOutcome outcome = switch (error) {
            case "" -> CallOutcome.OK;
            case "call_failed" -> CallOutcome.FAILED;
            case "cancelled", "call_timeout" -> CallOutcome.CANCELLED;
            case "outcome_unknown", "internal" -> CallOutcome.UNKNOWN;
            default -> CallOutcome.NOT_STARTED;
        };
        signals.called(CallSide.CALLER, service, outcome, error, System.nanoTime() - startNanos);
    }

    /** Notes that nobody waits for the worker's response any more. */
    void cancel() {
        cancelled = true;
    }

    /** Records the end at the callee. */
    void responded(io.murmur.protocol.call.CallOutcome response) {
        CallOutcome outcome = switch (response) {
            case OK -> CallOutcome.OK;
            case FAILED -> CallOutcome.FAILED;
            default -> response.isNotStarted() ? CallOutcome.NOT_STARTED : CallOutcome.UNKNOWN;
        };
        String error = cancelled ? "cancelled" : outcome == CallOutcome.OK ? "" : Encodings.lower(response);
        signals.called(
                CallSide.CALLEE,
                service,
                cancelled ? CallOutcome.CANCELLED : outcome,
                error,
                System.nanoTime() - startNanos);
    }
}
