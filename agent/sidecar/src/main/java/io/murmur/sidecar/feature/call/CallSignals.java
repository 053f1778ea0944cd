package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.wire.Bytes;
import io.murmur.schema.MurmurAttributes.CallOutcome;
import io.murmur.schema.MurmurAttributes.CallSide;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.telemetry.FeatureSignals;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** The span and the duration of one call, at its caller or at a callee. */
final class CallSignals {
    /**
     * Marks a call that has a span at the calling agent. A callee traces no other call, so that only the caller's agent
     * sheds, and a trace is complete or absent. At the end of a context, the mark says that the context is that span's.
     *
     * <p>A {@linkplain FeatureSignals#isPrivate private} span must not become the worker's parent. The context then
     * stays the application's, with the mark at a random position inside it, from which both agents derive the span's id.
     */
    private static final String RECORDED = "+";

    private final FeatureSignals signals;
    private final String service;
    /** The caller as {@code TEAM/JOB}; empty if it is in no team. */
    private final String job;
    /** The context to send to the callee. */
    private final String context;

    private final long startNanos = System.nanoTime();
    private boolean cancelled;

    private CallSignals(FeatureSignals begun, String service, String job, String context) {
        this.signals = begun;
        this.service = service;
        this.job = job;
        this.context = context;
    }

    /** @param application its context; may be empty */
    static CallSignals calling(FeatureSignals cause, String service, String job, String application, Bytes body) {
        if (cause.isPrivate() && !application.isEmpty()) {
            int position = ThreadLocalRandom.current().nextInt(application.length());
            String marked =
                    new StringBuilder(application).insert(position, RECORDED).toString();
            return new CallSignals(cause.begin(privateSpan(marked, body)), service, job, marked);
        }
        FeatureSignals begun = cause.begin();
        String own = begun.traceparent();
        return new CallSignals(begun, service, job, own == null ? application : own + RECORDED);
    }

    static CallSignals serving(FeatureSignals recorder, Received call) {
        String marked = call.traceparent();
        FeatureSignals cause = marked.contains(RECORDED)
                ? recorder.causedByPeer(context(call), marked.endsWith(RECORDED) ? 0 : privateSpan(marked, call.body()))
                : recorder.causedByPeer("", 0);
        return new CallSignals(cause.begin(), call.service(), call.metadata().principal(), "");
    }

    private static long privateSpan(String marked, Bytes body) {
        return SplitMix64.mix(marked.hashCode(), body.hashCode()) | 1;
    }

    private static String context(Received call) {
        return CallSpec.validOrEmpty(call.traceparent().replace(RECORDED, ""));
    }

    /** Returns the context to send to the callee. */
    String forCallee() {
        return context;
    }

    /** Returns a call with the context that its worker continues. */
    Received forWorker(Received call) {
        String own = signals.isPrivate() ? null : signals.traceparent();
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
        signals.called(CallSide.CALLER, service, job, outcome, error, System.nanoTime() - startNanos);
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
                job,
                cancelled ? CallOutcome.CANCELLED : outcome,
                error,
                System.nanoTime() - startNanos);
    }
}
