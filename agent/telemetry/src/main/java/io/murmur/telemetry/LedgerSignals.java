package io.murmur.telemetry;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.MurmurSpans;
import io.murmur.telemetry.metric.LedgerGauges;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.SpanSink;
import io.murmur.telemetry.trace.TraceIds;
import io.murmur.telemetry.vocabulary.Instrumentation;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Records the metrics and spans of an agent's ledger. Exists only if the ledger is enabled. Thread-safe. */
public final class LedgerSignals {
    private static final Pattern TRACEPARENT = Pattern.compile("00-(\\p{XDigit}{32})-(\\p{XDigit}{16})-01");
    private static final List<Double> SECONDS = List.of(.001, .0025, .005, .01, .025, .1, .25, 1., 5.);
    private static final double NANOS_PER_SECOND = 1e9;

    private final Meter meter;
    private final @Nullable SpanSink sink;
    private final DoubleHistogram requests;
    private final DoubleHistogram commits;
    private final LongCounter leaders;
    private final LongCounter moves;
    private final LongCounter repairs;

    /**
     * A step in processing a shard's log entry that has just finished.
     *
     * @param traceparents the contexts of the traced requests in the entry
     */
    public record Work(int shard, long index, long nanos, List<String> traceparents) {}

    /**
     * Creates the instruments.
     *
     * @param sink null to record no spans
     */
    public LedgerSignals(OpenTelemetry openTelemetry, @Nullable SpanSink sink) {
        this.sink = sink;
        meter = Instrumentation.meter(openTelemetry);
        requests = MurmurMetrics.ledgerRequestDuration(meter)
                .setExplicitBucketBoundariesAdvice(SECONDS)
                .build();
        commits = MurmurMetrics.ledgerCommitDuration(meter)
                .setExplicitBucketBoundariesAdvice(SECONDS)
                .build();
        leaders = MurmurMetrics.ledgerLeaderChanges(meter).build();
        moves = MurmurMetrics.ledgerMoves(meter).build();
        repairs = MurmurMetrics.ledgerRepairs(meter).build();
    }

    /** Registers the ledger's gauges. Closing the result unregisters them. */
    public LedgerGauges registerGauges(Supplier<LedgerGauges.Reading> now) {
        return new LedgerGauges(meter, now);
    }

    /** Returns the W3C {@code traceparent} of the current span, or an empty string if the span is not sampled. */
    public String traceparent() {
        SpanContext span = Span.current().getSpanContext();
        return span.isSampled() ? "00-" + span.getTraceId() + "-" + span.getSpanId() + "-01" : "";
    }

    /** Records a finished request. {@code error} is empty on success. */
    public void requested(long nanos, String error) {
        requests.record(
                nanos / NANOS_PER_SECOND,
                error.isEmpty() ? Attributes.empty() : Attributes.of(MurmurAttributes.ERROR_TYPE, error));
    }

    /** Records that a replica has learned of a new leader. */
    public void leaderChanged(int shard) {
        leaders.add(1, LedgerGauges.of(shard));
        moves.add(0, LedgerGauges.of(shard)); // increase() needs a sample before the first move
        repairs.add(0, LedgerGauges.of(shard));
    }

    /** Records that the leader has moved a replica to another agent. */
    public void moved(int shard) {
        moves.add(1, LedgerGauges.of(shard));
    }

    /** Records that a replica has found corruption in its files. */
    public void repaired(int shard) {
        repairs.add(1, LedgerGauges.of(shard));
    }

    /** Records that the leader has replicated an entry. */
    public void committed(Work work) {
        commits.record(work.nanos / NANOS_PER_SECOND, LedgerGauges.of(work.shard));
        trace(work, tracer -> MurmurSpans.ledgerReplicateInternal(tracer, work.index, work.shard));
    }

    /** Records that a replica has applied an entry. */
    public void applied(Work work) {
        trace(work, tracer -> MurmurSpans.ledgerApplyInternal(tracer, work.index, work.shard));
    }

    private void trace(Work work, Function<Tracer, SpanBuilder> builder) {
        for (String traceparent : work.traceparents) {
            Matcher ids = TRACEPARENT.matcher(traceparent);
            if (sink != null && ids.matches()) {
                SpanContext request = SpanContext.createFromRemoteParent(
                        ids.group(1), ids.group(2), TraceFlags.getSampled(), TraceState.getDefault());
                SpanContext own = TraceIds.child(request);
                long nowNanos = SpanSink.nowNanos();
                var _ = sink.record(own, tracer -> {
                    Span span = DerivedIds.start(
                            builder.apply(tracer)
                                    .setParent(Context.root().with(Span.wrap(request)))
                                    .setStartTimestamp(nowNanos - work.nanos, TimeUnit.NANOSECONDS),
                            own);
                    span.end(nowNanos, TimeUnit.NANOSECONDS);
                    return span;
                });
            }
        }
    }
}
