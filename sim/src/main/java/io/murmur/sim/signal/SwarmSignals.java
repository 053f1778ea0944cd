package io.murmur.sim.signal;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Tracer;
import io.murmur.protocol.roster.Status;
import io.murmur.schema.MurmurMetrics;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Swarm;
import io.murmur.telemetry.Telemetry;
import io.murmur.telemetry.export.ExportSettings;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.metric.AgentSnapshot;
import io.murmur.telemetry.metric.EventCounts;
import io.murmur.telemetry.metric.ThreadHistograms;
import io.murmur.telemetry.trace.Spans;
import io.murmur.telemetry.vocabulary.Instrumentation;
import io.opentelemetry.api.metrics.LongGauge;
import io.opentelemetry.sdk.common.Clock;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the events of all agents to telemetry. Every event is counted, and selected events become spans. Each shard
 * counts separately, and the metrics are the sums.
 *
 * <p>A receiver also gets gauges and datagram counts, and its times are shifted so that the run starts now.
 */
public final class SwarmSignals implements OperationTracer, AutoCloseable {
    /** Sampling visits every agent, so it does not follow each of many short rounds. */
    private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final RunIdentity identity;
    private final SpanSelection selection;
    private final SpanAccounting accounting;
    private final FinalMetricReader reader = new FinalMetricReader();
    private final Pipeline pipeline;
    private final List<Telemetry> partitions;
    private final LongAdder exempt = new LongAdder();
    private final LongGauge covered;
    private final boolean exported;
    /** How far the wall clock was ahead of the simulated one at the start. */
    private final long shiftNanos;

    private int opened;
    private boolean paced;
    private @Nullable Swarm observed;
    private long sampledNanos;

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
        exported = receiver != null;
        shiftNanos = exported ? Clock.getDefault().now() - Swarm.EPOCH_NANOS : 0;
        SpanExporter otlp = receiver == null ? null : Pipeline.spanExporter(receiver);
        accounting = new SpanAccounting(selection.mode(), exporter(otlp, spans), identity::agent, shiftNanos);
        ThreadHistograms histograms = new ThreadHistograms(identity.partitions());
        pipeline = receiver == null
                ? Pipeline.local(identity.swarm(), accounting, histograms, reader)
                : Pipeline.otlp(receiver, identity.swarm(), accounting, histograms);
        partitions = Telemetry.forThreads(histograms, pipeline.openTelemetry(), selection.policy(), identity.seed());
        partitions.getFirst().shiftLogEvents(shiftNanos);
        // As for a leader's totals, dashboards then count every agent, and show means in the panels of single agents.
        covered = MurmurMetrics.rollupAgents(Instrumentation.meter(pipeline.openTelemetry()))
                .build();
    }

    /** Keeps the simulated clock from running ahead of the wall clock. */
    public void pace() {
        paced = true;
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
        EventSink events = selection.mode() == TracingMode.COUNTED
                ? (agent, nowNanos, event) -> telemetry.recordWithoutSpan(nowNanos, event)
                : new EventSink() {
                    @Override
                    public void observe(int agent, long nowNanos, Event event) {
                        SwarmSignals.this.observe(telemetry, agent, nowNanos, event);
                    }

                    @Override
                    public Tracer tracer() {
                        return selection.window() == null ? telemetry.spans() : Tracer.NONE;
                    }
                };
        return exported ? new TrafficSink(events, telemetry.counts()) : events;
    }

    @Override
    public void onRound(Swarm swarm) {
        if (exported && (observed == null || System.nanoTime() - sampledNanos >= SAMPLE_INTERVAL_NANOS)) {
            observed = swarm;
            sample(swarm);
        }
        if (paced) {
            LockSupport.parkNanos(
                    swarm.nowNanos() + shiftNanos - Clock.getDefault().now());
        }
    }

    private void sample(Swarm swarm) {
        AgentSnapshot snapshot = SwarmSampler.sample(swarm);
        partitions.getFirst().observeState(() -> snapshot);
        covered.set(Math.max(1, snapshot.members().getOrDefault(Status.ALIVE, 0)));
        sampledNanos = System.nanoTime();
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
        if (observed != null) {
            sample(observed);
        }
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
