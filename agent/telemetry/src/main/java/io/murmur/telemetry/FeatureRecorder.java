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
import io.murmur.schema.MurmurSpans;
import io.murmur.telemetry.FeatureSignals.HandlerRun;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.Caller;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.EntrySpans;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.telemetry.trace.SpanSink;
import io.murmur.telemetry.trace.Spans;
import io.murmur.telemetry.trace.TraceAdmission;
import io.murmur.telemetry.trace.TraceIds;
import io.murmur.telemetry.vocabulary.Instrumentation;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records {@link FeatureSignals} with OpenTelemetry. An operation that a request or an entry causes has a span only if
 * its cause has one, so traces are complete. The policy samples the others, such as periodic checks.
 */
public final class FeatureRecorder implements FeatureSignals {
    private static final double NANOS_PER_SECOND = 1e9;

    /** Null without these metrics. */
    private final @Nullable FeatureInstruments instruments;

    private final TraceAdmission admission;
    private final SpanSink sink;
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

    /**
     * Creates the instrumentation.
     *
     * @param set the basic set has none of these metrics
     * @param telemetry the agent's telemetry, which traces its entries
     */
    public FeatureRecorder(OpenTelemetry openTelemetry, MetricSet set, Telemetry telemetry, SpanPolicy policy) {
        this(
                set == MetricSet.ALL ? new FeatureInstruments(Instrumentation.meter(openTelemetry)) : null,
                telemetry.spans(),
                policy);
    }

    /** Creates an instrumentation without metrics, which only continues traces. */
    public FeatureRecorder(Spans spans) {
        this(null, spans, SpanPolicy.off());
    }

    private FeatureRecorder(@Nullable FeatureInstruments instruments, Spans spans, SpanPolicy policy) {
        this.instruments = instruments;
        sink = spans.sink();
        entries = spans.entries();
        admission = spans.admission();
        cause = null;
        begun = null;
        sinceNanos = 0;
        this.policy = policy;
        untraced = new FeatureRecorder(this, SpanContext.getInvalid(), null);
    }

    private FeatureRecorder(FeatureRecorder base, @Nullable SpanContext cause, @Nullable SpanContext begun) {
        instruments = base.instruments;
        sink = base.sink;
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
    public FeatureSignals causedByPeer(String traceparent, long privateSpan) {
        SpanContext span = parse(traceparent);
        boolean followed = span.isValid()
                && span.isSampled()
                && admission.follows(TraceAdmission.context(span, 1), RequestSignals.nowNanos());
        if (!followed) {
            return untraced;
        }
        return new FeatureRecorder(
                this, privateSpan != 0 && sink.isPrivate(span) ? TraceIds.child(span, privateSpan) : span, null);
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
            return cause.isValid() ? new FeatureRecorder(this, cause, TraceIds.child(cause)) : untraced;
        }
        long trace = ThreadLocalRandom.current().nextLong();
        return policy.samples(trace) ? new FeatureRecorder(this, null, TraceIds.root(trace)) : untraced;
    }

    @Override
    public FeatureSignals begin(long span) {
        return cause != null && cause.isValid()
                ? new FeatureRecorder(this, cause, TraceIds.child(cause, span))
                : begin();
    }

    @Override
    public boolean isPrivate() {
        return cause != null && cause.isValid() && sink.isPrivate(cause);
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
        Context span = trace(ofCause(), tracer -> MurmurSpans.deliverProducer(tracer, stream), "", nanos);
        return isPrivate() ? null : traceparent(Span.fromContext(span).getSpanContext());
    }

    @Override
    public void resolved(DnsOutcome outcome, @Nullable String name) {
        if (begun != null) {
            var _ = trace(ofCause(), tracer -> dnsSpan(tracer, outcome, name), "", System.nanoTime() - sinceNanos);
        }
    }

    private static SpanBuilder dnsSpan(Tracer tracer, DnsOutcome outcome, @Nullable String name) {
        SpanBuilder span = MurmurSpans.dnsServer(tracer, outcome);
        return name == null ? span : span.setAttribute(MurmurAttributes.DNS_NAME, name);
    }

    @Override
    public void checked(CheckKind kind, String service, String error, long nanos) {
        ServiceHealth health = error.isEmpty() ? ServiceHealth.HEALTHY : ServiceHealth.UNHEALTHY;
        Context span =
                trace(ofCause(), tracer -> MurmurSpans.checkInternal(tracer, kind, health, service), error, nanos);
        if (instruments != null) {
            Attributes series = Attributes.of(
                    MurmurAttributes.CHECK_KIND, kind.value(), MurmurAttributes.SERVICE_HEALTH, health.value());
            instruments.checks().record(nanos / NANOS_PER_SECOND, series, span);
        }
    }

    @Override
    public void handled(HandlerTrigger trigger, HandlerRun run, long nanos) {
        Context span = trace(ofCause(), tracer -> handlerSpan(tracer, trigger, run), run.error(), nanos);
        if (instruments != null && run.outcome() != HandlerOutcome.DROPPED) {
            Attributes series = Attributes.of(MurmurAttributes.HANDLER_TRIGGER, trigger.value());
            instruments.handlers().record(nanos / NANOS_PER_SECOND, series, span);
        }
    }

    private static SpanBuilder handlerSpan(Tracer tracer, HandlerTrigger trigger, HandlerRun run) {
        SpanBuilder span = MurmurSpans.handlerInternal(tracer, run.outcome(), trigger);
        return run.exitCode() < 0 ? span : span.setAttribute(MurmurAttributes.HANDLER_EXIT_CODE, (long) run.exitCode());
    }

    /** The entry may be sampled although its request is not. */
    @Override
    public void queried(QueryOutcome outcome, int responses, long nanos) {
        Context request = ofRequest();
        String error = outcome == QueryOutcome.INCOMPLETE ? outcome.value() : "";
        Context span = trace(
                request == null ? ofCause() : request, tracer -> querySpan(tracer, outcome, responses), error, nanos);
        if (instruments != null) {
            Attributes series = Attributes.of(MurmurAttributes.QUERY_OUTCOME, outcome.value());
            instruments.queries().record(nanos / NANOS_PER_SECOND, series, span);
        }
    }

    private SpanBuilder querySpan(Tracer tracer, QueryOutcome outcome, int responses) {
        SpanBuilder span = MurmurSpans.queryClient(tracer, outcome, responses);
        return cause != null && cause.isValid() ? span.addLink(cause) : span;
    }

    @Override
    public void responded(QueryResponder responder, long nanos) {
        Context span = trace(ofCause(), tracer -> MurmurSpans.queryServer(tracer, responder), "", nanos);
        if (instruments != null) {
            Attributes series = Attributes.of(MurmurAttributes.QUERY_RESPONDER, responder.value());
            instruments.responses().record(nanos / NANOS_PER_SECOND, series, span);
        }
    }

    @Override
    @SuppressWarnings("EnumOrdinal") // never persisted
    public void called(CallSide side, String service, String job, CallOutcome outcome, String error, long nanos) {
        Context span = begun == null
                ? Context.root()
                : trace(ofCause(), tracer -> callSpan(tracer, side, service, job, outcome), error, nanos);
        if (instruments != null) {
            instruments
                    .calls()
                    .record(
                            nanos / NANOS_PER_SECOND,
                            FeatureInstruments.CALLS[side.ordinal()][outcome.ordinal()],
                            span);
        }
    }

    private static SpanBuilder callSpan(Tracer tracer, CallSide side, String service, String job, CallOutcome outcome) {
        SpanBuilder span = side == CallSide.CALLER
                ? MurmurSpans.callClient(tracer, outcome)
                : MurmurSpans.callServer(tracer, outcome);
        if (!job.isEmpty()) {
            span.setAttribute(MurmurAttributes.ENDUSER_ID, job);
        }
        return service.isEmpty() ? span : span.setAttribute(MurmurAttributes.SERVICE_LABEL, service);
    }

    @Override
    public void locked(LockOperation operation, LockOutcome outcome, String error, long nanos) {
        Context span = trace(ofRequest(), tracer -> MurmurSpans.lockClient(tracer, operation, outcome), error, nanos);
        if (instruments != null) {
            Attributes series = Attributes.of(
                    MurmurAttributes.LOCK_OPERATION, operation.value(), MurmurAttributes.LOCK_OUTCOME, outcome.value());
            instruments.locks().record(nanos / NANOS_PER_SECOND, series, span);
        }
    }

    @Override
    public void administered(String error, long nanos) {
        var _ = trace(ofRequest(), tracer -> MurmurSpans.ledgerAdministerClient(tracer), error, nanos);
    }

    @Override
    public void keysChanged(KeyringStep step, String error, long nanos) {
        Context span = trace(ofRequest(), tracer -> MurmurSpans.keyringInternal(tracer, step), error, nanos);
        if (instruments != null) {
            AttributesBuilder series = Attributes.builder().put(MurmurAttributes.KEYRING_STEP, step.value());
            if (!error.isEmpty()) {
                series.put(MurmurAttributes.ERROR_TYPE, error);
            }
            instruments.keys().record(nanos / NANOS_PER_SECOND, series.build(), span);
        }
    }

    /** The request and the gather have the spans. */
    @Override
    public void aggregated(AggregateOperation operation, String error, long nanos) {
        if (instruments != null) {
            AttributesBuilder series =
                    Attributes.builder().put(MurmurAttributes.AGGREGATE_OPERATION, operation.value());
            if (!error.isEmpty()) {
                series.put(MurmurAttributes.ERROR_TYPE, error);
            }
            instruments.aggregates().record(nanos / NANOS_PER_SECOND, series.build());
        }
    }

    @Override
    public void merged(MergingKind kind, MergingOutcome outcome) {
        if (instruments != null) {
            instruments
                    .merges()
                    .add(
                            1,
                            Attributes.of(
                                    MurmurAttributes.MERGING_KIND,
                                    kind.value(),
                                    MurmurAttributes.MERGING_OUTCOME,
                                    outcome.value()));
        }
    }

    @Override
    public void censusClosed(CensusOutcome outcome) {
        if (instruments != null) {
            instruments.censuses().add(1, Attributes.of(MurmurAttributes.CENSUS_OUTCOME, outcome.value()));
        }
    }

    @Override
    public void censusRejected(CensusRejection reason) {
        if (instruments != null) {
            instruments.censusRejections().add(1, Attributes.of(MurmurAttributes.CENSUS_REJECTION, reason.value()));
        }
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
    private Context trace(@Nullable Context parent, Function<Tracer, SpanBuilder> builder, String error, long nanos) {
        if (parent == null) {
            return Context.root();
        }
        long nowNanos = SpanSink.nowNanos();
        SpanContext above = Span.fromContext(parent).getSpanContext();
        SpanContext ids = begun != null
                ? begun
                : above.isValid()
                        ? TraceIds.child(above)
                        : TraceIds.root(ThreadLocalRandom.current().nextLong());
        return Context.root().with(Span.wrap(sink.record(ids, tracer -> {
            Span span = DerivedIds.start(
                    builder.apply(tracer).setParent(parent).setStartTimestamp(nowNanos - nanos, TimeUnit.NANOSECONDS),
                    ids);
            if (!error.isEmpty()) {
                span.setAttribute(MurmurAttributes.ERROR_TYPE, error).setStatus(StatusCode.ERROR);
            }
            span.end(nowNanos, TimeUnit.NANOSECONDS);
            return span;
        })));
    }
}
