package io.murmur.sim.signal;

import io.murmur.protocol.host.Event;
import io.murmur.sim.engine.EventSink;
import io.murmur.telemetry.Telemetry;
import io.murmur.telemetry.export.ExportSettings;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.metric.EventCounts;
import io.murmur.telemetry.metric.ThreadHistograms;
import io.murmur.telemetry.trace.Spans;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the events of all agents to telemetry. Every event is counted, and selected events become spans. Each shard
 * counts separately, and the metrics are the sums.
 */
public final class SwarmSignals implements OperationTracer, AutoCloseable {
    private final RunIdentity identity;
    private final SpanSelection selection;
    private final SpanAccounting accounting;
    private final FinalMetricReader reader = new FinalMetricReader();
    private final Pipeline pipeline;
    private final List<Telemetry> partitions;
    private final LongAdder exempt = new LongAdder();
    private int opened;

    /**
     * Sets up the telemetry of a run.
     *
     * @param receiver the OTLP endpoint for all signals, or null
     * @param spans an additional span exporter, or null
     */
    public SwarmSignals(
            RunIdentity identity,
            SpanSelection selection,
            @Nullable ExportSettings receiver,
            @Nullable SpanExporter spans) {
        this.identity = identity;
        this.selection = selection;
        SpanExporter otlp = receiver == null ? null : Pipeline.spanExporter(receiver);
        accounting = new SpanAccounting(selection.mode(), exporter(otlp, spans), identity::agent);
        ThreadHistograms histograms = new ThreadHistograms(identity.partitions());
        pipeline = receiver == null
                ? Pipeline.local(identity.swarm(), accounting, histograms, reader)
                : Pipeline.otlp(receiver, identity.swarm(), accounting, histograms);
        partitions = Telemetry.forThreads(histograms, pipeline.openTelemetry(), selection.policy(), identity.seed());
    }

    private static @Nullable BlockingExporter exporter(@Nullable SpanExporter... exporters) {
        List<SpanExporter> all = Stream.of(exporters)
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull)
                .toList();
        return all.isEmpty() ? null : new BlockingExporter(SpanExporter.composite(all));
    }

    @Override
    public EventSink open(int first, int count) {
        Telemetry telemetry = partitions.get(opened++);
        return selection.mode() == TracingMode.COUNTED
                ? (agent, nowNanos, event) -> telemetry.recordWithoutSpan(nowNanos, event)
                : (agent, nowNanos, event) -> observe(telemetry, agent, nowNanos, event);
    }

    private void observe(Telemetry telemetry, int agent, long nowNanos, Event event) {
        Window window = selection.window();
        if (window == null || window.covers(agent, nowNanos)) {
            accounting.agent(agent);
            if (Spans.isExempt(event)) {
                exempt.increment();
            }
            telemetry.record(identity.ids().applyAsLong(agent), nowNanos, event);
        } else {
            telemetry.recordWithoutSpan(nowNanos, event);
        }
    }

    @Override
    public TracingResult account(long operations) {
        SpanAccounting.Balance spans = accounting.balance();
        pipeline.flush();
        return new TracingResult(
                selection.mode(),
                operations,
                sum(EventCounts::operations),
                sum(EventCounts::operationsWithoutSpan),
                exempt.sum(),
                spans.created(),
                spans.ended(),
                spans.exported(),
                spans.dropped(),
                spans.aggregated(),
                spans.red(),
                Metric.of(reader.metrics()));
    }

    private long sum(ToLongFunction<EventCounts> count) {
        return partitions.stream().map(Telemetry::counts).mapToLong(count).sum();
    }

    /** Flushes and shuts down the exporters. */
    @Override
    public void close() {
        pipeline.close();
        partitions.getFirst().close(); // closes the state that all partitions share
    }
}
