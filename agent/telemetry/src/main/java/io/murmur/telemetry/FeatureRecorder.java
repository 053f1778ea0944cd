package io.murmur.telemetry;

import io.murmur.protocol.state.Entry;
import io.murmur.schema.MurmurAttributes;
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
import io.murmur.schema.MurmurAttributes.ServiceHealth;
import io.murmur.schema.MurmurAttributes.StreamKind;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.MurmurSpans;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.Caller;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.EntrySpans;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.telemetry.trace.TraceAdmission;
import io.murmur.telemetry.vocabulary.Instrumentation;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.DoubleHistogramBuilder;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records {@link FeatureSignals} with OpenTelemetry. An operation that a request or an entry causes has a span only if
 * its cause has one, so traces are complete. The policy samples the others, such as periodic checks.
 */
public final class FeatureRecorder implements FeatureSignals {
    /** The upper bound on the number of series. A change of keys has at most five kinds of error. */
    public static final int SERIES = CheckKind.values().length * ServiceHealth.values().length
            + HandlerTrigger.values().length
            + MergingKind.values().length * MergingOutcome.values().length
            + QueryOutcome.values().length
            + QueryResponder.values().length
            + CallSide.values().length * CallOutcome.values().length
            + LockOutcome.values().length
            + 1 // both operations on a lock can fail
            + AggregateOperation.values().length * 4
            + CensusOutcome.values().length
            + CensusRejection.values().length
            + KeyringStep.values().length * 6;

    /** Ranges from a check on loopback to a long wait for a lock. */
    private static final List<Double> SECONDS = List.of(.001, .005, .025, .1, .25, 1., 2.5, 10., 60.);

    private static final double NANOS_PER_SECOND = 1e9;

    /** By side and outcome. Built once, because an agent makes tens of thousands of calls a second. */
    private static final Attributes[][] CALLS = Stream.of(CallSide.values())
            .map(side -> Stream.of(CallOutcome.values())
                    .map(outcome -> Attributes.of(
                            MurmurAttributes.CALL_SIDE, side.value(), MurmurAttributes.CALL_OUTCOME, outcome.value()))
                    .toArray(Attributes[]::new))
            .toArray(Attributes[][]::new);

    /** Ranges from a call on loopback to the longest deadline. */
    private static final List<Double> CALL_SECONDS =
            List.of(.00025, .001, .005, .025, .1, .5, 2.5, 10., 60., 600., 3600.);

    private final Instruments instruments;
    private final TraceAdmission admission;
    private final Tracer tracer;
    private final SpanPolicy policy;
    private final EntrySpans entries;

    /** The span of the causing entry: invalid if it has none, and null if no entry is the cause. */
    private final @Nullable SpanContext cause;

    /** The ids of the next span: null unless a sampled operation has begun. */
    private final @Nullable SpanContext begun;

    /** When the causing entry arrived, or the operation began. */
    private final long sinceNanos;

    /** Shared by all entries without a span, and by all operations that are not sampled. */
    private final FeatureRecorder untraced;

    private record Instruments(
            DoubleHistogram checks,
            DoubleHistogram handlers,
            DoubleHistogram queries,
            DoubleHistogram responses,
            DoubleHistogram calls,
            DoubleHistogram locks,
            LongCounter censuses,
            LongCounter censusRejections,
            LongCounter merges,
            DoubleHistogram aggregates,
            DoubleHistogram keys) {
        Instruments(Meter meter) {
            this(
                    seconds(MurmurMetrics.checkDuration(meter)),
                    seconds(MurmurMetrics.handlerDuration(meter)),
                    seconds(MurmurMetrics.queryDuration(meter)),
                    seconds(MurmurMetrics.queryResponseDuration(meter)),
                    MurmurMetrics.callDuration(meter)
                            .setExplicitBucketBoundariesAdvice(CALL_SECONDS)
                            .build(),
                    seconds(MurmurMetrics.lockDuration(meter)),
                    MurmurMetrics.censusResults(meter).build(),
                    MurmurMetrics.censusRejections(meter).build(),
                    MurmurMetrics.mergingChanges(meter).build(),
                    seconds(MurmurMetrics.aggregateDuration(meter)),
                    seconds(MurmurMetrics.keyringChangeDuration(meter)));
        }

        private static DoubleHistogram seconds(DoubleHistogramBuilder builder) {
            return builder.setExplicitBucketBoundariesAdvice(SECONDS).build();
        }
    }

    /**
     * Creates the instrumentation.
     *
     * @param set the basic set has none of these metrics
     * @param telemetry the agent's telemetry, which traces its entries
     */
    public FeatureRecorder(OpenTelemetry openTelemetry, MetricSet set, Telemetry telemetry, SpanPolicy policy) {
        instruments =
                new Instruments(Instrumentation.meter(set == MetricSet.ALL ? openTelemetry : OpenTelemetry.noop()));
        tracer = Instrumentation.tracer(openTelemetry);
        entries = telemetry.spans().entries();
        admission = telemetry.admission();
        cause = null;
        begun = null;
        sinceNanos = 0;
        this.policy = policy;
        untraced = new FeatureRecorder(this, SpanContext.getInvalid(), null);
    }

    private FeatureRecorder(FeatureRecorder base, @Nullable SpanContext cause, @Nullable SpanContext begun) {
        instruments = base.instruments;
        tracer = base.tracer;
        entries = base.entries;
        admission = base.admission;
        policy = base.policy;
        this.cause = cause;
        this.begun = begun;
        sinceNanos = System.nanoTime();
        untraced = cause == null || cause.isValid() ? base.untraced : this;
    }

    @Override
    public FeatureSignals causedBy(Entry entry) {
        SpanContext span = entries.find(entry);
        return span.isValid() ? new FeatureRecorder(this, span, null) : untraced;
    }

    @Override
    public FeatureSignals causedByRequest() {
        SpanContext request = Caller.span();
        return request == null ? untraced : new FeatureRecorder(this, request, null);
    }

    @Override
    public FeatureSignals causedByApplication(String traceparent) {
        SpanContext span = parse(traceparent);
        if (!span.isValid()) {
            return this;
        }
        boolean admitted = span.isSampled() && admission.admits(span, true, RequestSignals.nowNanos());
        return admitted ? new FeatureRecorder(this, span, null) : untraced;
    }

    @Override
    public FeatureSignals causedByPeer(String traceparent) {
        SpanContext span = parse(traceparent);
        boolean followed = span.isValid()
                && span.isSampled()
                && admission.follows(TraceAdmission.context(span, 1), RequestSignals.nowNanos());
        return followed ? new FeatureRecorder(this, span, null) : untraced;
    }

    private static SpanContext parse(String traceparent) {
        return traceparent.isEmpty()
                ? SpanContext.getInvalid()
                : SpanContext.createFromRemoteParent(
                        traceparent.substring(3, 35),
                        traceparent.substring(36, 52),
                        TraceFlags.fromHex(traceparent, 53),
                        TraceState.getDefault());
    }

    @Override
    public FeatureSignals begin() {
        if (cause != null) {
            return cause.isValid() ? new FeatureRecorder(this, cause, DerivedIds.child(cause)) : untraced;
        }
        long trace = ThreadLocalRandom.current().nextLong();
        return policy.samples(trace) ? new FeatureRecorder(this, null, DerivedIds.root(trace)) : untraced;
    }

    @Override
    public @Nullable String traceparent() {
        return begun == null ? null : traceparent(begun);
    }

    private static String traceparent(SpanContext span) {
        return "00-" + span.getTraceId() + "-" + span.getSpanId() + "-"
                + span.getTraceFlags().asHex();
    }

    @Override
    public <T> T within(Supplier<T> work) {
        if (begun == null) {
            return work.get();
        }
        try (Scope _ = Context.root().with(Span.wrap(begun)).makeCurrent()) {
            return work.get();
        }
    }

    @Override
    public @Nullable String delivered(StreamKind stream) {
        if (cause == null || !cause.isValid()) {
            return null;
        }
        long nanos = System.nanoTime() - sinceNanos;
        Context span = trace(ofCause(), () -> MurmurSpans.deliverProducer(tracer, stream), "", nanos);
        return traceparent(Span.fromContext(span).getSpanContext());
    }

    @Override
    public void resolved(DnsOutcome outcome, @Nullable String name) {
        if (begun != null) {
            SpanBuilder span = MurmurSpans.dnsServer(tracer, outcome);
            if (name != null) {
                span.setAttribute(MurmurAttributes.DNS_NAME, name);
            }
            var _ = trace(ofCause(), () -> span, "", System.nanoTime() - sinceNanos);
        }
    }

    @Override
    public void checked(CheckKind kind, String service, String error, long nanos) {
        ServiceHealth health = error.isEmpty() ? ServiceHealth.HEALTHY : ServiceHealth.UNHEALTHY;
        Context span = trace(ofCause(), () -> MurmurSpans.checkInternal(tracer, kind, health, service), error, nanos);
        Attributes series = Attributes.of(
                MurmurAttributes.CHECK_KIND, kind.value(), MurmurAttributes.SERVICE_HEALTH, health.value());
        instruments.checks.record(nanos / NANOS_PER_SECOND, series, span);
    }

    @Override
    public void handled(HandlerTrigger trigger, HandlerRun run, long nanos) {
        Context span = trace(ofCause(), () -> handlerSpan(trigger, run), run.error(), nanos);
        if (run.outcome() != HandlerOutcome.DROPPED) {
            Attributes series = Attributes.of(MurmurAttributes.HANDLER_TRIGGER, trigger.value());
            instruments.handlers.record(nanos / NANOS_PER_SECOND, series, span);
        }
    }

    private SpanBuilder handlerSpan(HandlerTrigger trigger, HandlerRun run) {
        SpanBuilder span = MurmurSpans.handlerInternal(tracer, run.outcome(), trigger);
        return run.exitCode() < 0 ? span : span.setAttribute(MurmurAttributes.HANDLER_EXIT_CODE, (long) run.exitCode());
    }

    /** The entry may be sampled although its request is not. */
    @Override
    public void queried(QueryOutcome outcome, int responses, long nanos) {
        Context request = ofRequest();
        String error = outcome == QueryOutcome.INCOMPLETE ? outcome.value() : "";
        Context span = trace(request == null ? ofCause() : request, () -> querySpan(outcome, responses), error, nanos);
        Attributes series = Attributes.of(MurmurAttributes.QUERY_OUTCOME, outcome.value());
        instruments.queries.record(nanos / NANOS_PER_SECOND, series, span);
    }

    private SpanBuilder querySpan(QueryOutcome outcome, int responses) {
        SpanBuilder span = MurmurSpans.queryClient(tracer, outcome, responses);
        return cause != null && cause.isValid() ? span.addLink(cause) : span;
    }

    @Override
    public void responded(QueryResponder responder, long nanos) {
        Context span = trace(ofCause(), () -> MurmurSpans.queryServer(tracer, responder), "", nanos);
        Attributes series = Attributes.of(MurmurAttributes.QUERY_RESPONDER, responder.value());
        instruments.responses.record(nanos / NANOS_PER_SECOND, series, span);
    }

    @Override
    @SuppressWarnings("EnumOrdinal") // never persisted
    public void called(CallSide side, String service, CallOutcome outcome, String error, long nanos) {
        Context span =
                begun == null ? Context.root() : trace(ofCause(), () -> callSpan(side, service, outcome), error, nanos);
        instruments.calls.record(nanos / NANOS_PER_SECOND, CALLS[side.ordinal()][outcome.ordinal()], span);
    }

    private SpanBuilder callSpan(CallSide side, String service, CallOutcome outcome) {
        SpanBuilder span = side == CallSide.CALLER
                ? MurmurSpans.callClient(tracer, outcome)
                : MurmurSpans.callServer(tracer, outcome);
        return service.isEmpty() ? span : span.setAttribute(MurmurAttributes.SERVICE_LABEL, service);
    }

    @Override
    public void locked(LockOperation operation, LockOutcome outcome, String error, long nanos) {
        Context span = trace(ofRequest(), () -> MurmurSpans.lockClient(tracer, operation, outcome), error, nanos);
        Attributes series = Attributes.of(
                MurmurAttributes.LOCK_OPERATION, operation.value(), MurmurAttributes.LOCK_OUTCOME, outcome.value());
        instruments.locks.record(nanos / NANOS_PER_SECOND, series, span);
    }

    @Override
    public void administered(String error, long nanos) {
        var _ = trace(ofRequest(), () -> MurmurSpans.ledgerAdministerClient(tracer), error, nanos);
    }

    @Override
    public void keysChanged(KeyringStep step, String error, long nanos) {
        Context span = trace(ofRequest(), () -> MurmurSpans.keyringInternal(tracer, step), error, nanos);
        AttributesBuilder series = Attributes.builder().put(MurmurAttributes.KEYRING_STEP, step.value());
        if (!error.isEmpty()) {
            series.put(MurmurAttributes.ERROR_TYPE, error);
        }
        instruments.keys.record(nanos / NANOS_PER_SECOND, series.build(), span);
    }

    /** The request and the gather have the spans. */
    @Override
    public void aggregated(AggregateOperation operation, String error, long nanos) {
        AttributesBuilder series = Attributes.builder().put(MurmurAttributes.AGGREGATE_OPERATION, operation.value());
        if (!error.isEmpty()) {
            series.put(MurmurAttributes.ERROR_TYPE, error);
        }
        instruments.aggregates.record(nanos / NANOS_PER_SECOND, series.build());
    }

    @Override
    public void merged(MergingKind kind, MergingOutcome outcome) {
        instruments.merges.add(
                1,
                Attributes.of(
                        MurmurAttributes.MERGING_KIND,
                        kind.value(),
                        MurmurAttributes.MERGING_OUTCOME,
                        outcome.value()));
    }

    @Override
    public void censusClosed(CensusOutcome outcome) {
        instruments.censuses.add(1, Attributes.of(MurmurAttributes.CENSUS_OUTCOME, outcome.value()));
    }

    @Override
    public void censusRejected(CensusRejection reason) {
        instruments.censusRejections.add(1, Attributes.of(MurmurAttributes.CENSUS_REJECTION, reason.value()));
    }

    /** Returns the parent under the causing entry or, without one, a new trace. Null if it is not sampled. */
    private @Nullable Context ofCause() {
        if (cause == null) {
            return begun != null || policy.samples(ThreadLocalRandom.current().nextLong()) ? Context.root() : null;
        }
        return cause.isValid() ? Context.root().with(Span.wrap(cause)) : null;
    }

    /** Returns the context of the current thread's request, or null if it is not sampled. */
    private static @Nullable Context ofRequest() {
        return Span.current().getSpanContext().isSampled() ? Context.current() : null;
    }

    /** Records a span that ends now, unless {@code parent} is null. Returns the context for an exemplar. */
    private Context trace(@Nullable Context parent, Supplier<SpanBuilder> builder, String error, long nanos) {
        if (parent == null) {
            return Context.root();
        }
        Instant now = Instant.now();
        SpanBuilder ready = builder.get().setParent(parent).setStartTimestamp(now.minusNanos(nanos));
        Span span = begun == null ? ready.startSpan() : DerivedIds.start(ready, begun);
        if (!error.isEmpty()) {
            span.setAttribute(MurmurAttributes.ERROR_TYPE, error).setStatus(StatusCode.ERROR);
        }
        span.end(now);
        return Context.root().with(span);
    }
}
