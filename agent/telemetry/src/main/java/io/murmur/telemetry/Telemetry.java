package io.murmur.telemetry;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.pattern.Pattern;
import io.murmur.schema.MurmurAttributes.AgentTrouble;
import io.murmur.schema.MurmurSchema;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.metric.AgentSnapshot;
import io.murmur.telemetry.metric.ApplicationCounts;
import io.murmur.telemetry.metric.ApplicationMetrics;
import io.murmur.telemetry.metric.Buckets;
import io.murmur.telemetry.metric.Cells;
import io.murmur.telemetry.metric.Counters;
import io.murmur.telemetry.metric.DecisionGauges;
import io.murmur.telemetry.metric.Distributions;
import io.murmur.telemetry.metric.EmptyHistograms;
import io.murmur.telemetry.metric.EventCounts;
import io.murmur.telemetry.metric.FaultyGauge;
import io.murmur.telemetry.metric.Gauges;
import io.murmur.telemetry.metric.Histograms;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.metric.PassportGauge;
import io.murmur.telemetry.metric.SdkHistograms;
import io.murmur.telemetry.metric.SwarmGauges;
import io.murmur.telemetry.metric.ThreadHistograms;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.telemetry.trace.SpanSink;
import io.murmur.telemetry.trace.Spans;
import io.murmur.telemetry.trace.TraceAdmission;
import io.murmur.telemetry.vocabulary.Build;
import io.murmur.telemetry.vocabulary.Instrumentation;
import io.murmur.voting.chain.DecisionView;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.logs.Logger;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.context.Context;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns the kernel events of one thread's agents into signals. Counts and measures every event, records a span if the
 * policy samples it, and emits a log event for a state change. Hosts call it from {@code observe}. It never blocks, and
 * no event content makes it throw.
 *
 * <p>Only one thread may record. Collection and the {@code observe} methods, which register the sources of gauges, are
 * thread-safe.
 */
public final class Telemetry implements AutoCloseable {
    private final EventCounts counts;
    private final Spans spans;
    private final Distributions distributions;
    private final Shared shared;

    /** The instruments that all threads of a host share. */
    private record Shared(
            Counters counters,
            Gauges gauges,
            ApplicationMetrics applications,
            SwarmGauges swarm,
            FaultyGauge faulty,
            DecisionGauges decisions,
            PassportGauge passport,
            PatternSignals patterns,
            Function<TraceAdmission, Spans> spans,
            ChangeLogger changeLogger) {
        Shared(
                OpenTelemetry openTelemetry,
                MetricSet set,
                List<EventCounts> perThread,
                SpanSink sink,
                SpanPolicy policy,
                long seed) {
            Logger logger = openTelemetry
                    .getLogsBridge()
                    .loggerBuilder(Build.SCOPE)
                    .setSchemaUrl(MurmurSchema.URL)
                    .build();
            Meter meter = Instrumentation.meter(openTelemetry);
            this(
                    new Counters(meter, set, perThread),
                    new Gauges(meter),
                    new ApplicationMetrics(meter),
                    new SwarmGauges(meter),
                    new FaultyGauge(meter),
                    new DecisionGauges(meter),
                    new PassportGauge(meter),
                    new PatternSignals(meter, logger),
                    admission -> new Spans(sink, policy, seed, admission),
                    new ChangeLogger(logger));
        }
    }

    private Telemetry(EventCounts counts, TraceAdmission admission, Histograms histograms, Shared shared) {
        this.counts = counts;
        this.spans = shared.spans().apply(admission);
        this.distributions = new Distributions(histograms);
        this.shared = shared;
    }

    /** Returns the upper bound on the number of series: one for each possible combination of attributes. */
    public static int seriesMax() {
        return Cells.COUNT
                + Gauges.SERIES
                + ApplicationMetrics.SERIES
                + SwarmGauges.SERIES
                + FaultyGauge.SERIES
                + DecisionGauges.SERIES
                + PassportGauge.SERIES
                + PatternSignals.SERIES
                + Distributions.SERIES;
    }

    /**
     * Creates the telemetry of a single-threaded host. The SDK must use {@code DerivedIds} as its id generator.
     *
     * @param policy samples the operations that become spans
     * @param seed must be equal at all agents of a swarm, or they derive different trace ids
     */
    public static Telemetry of(OpenTelemetry openTelemetry, SpanPolicy policy, FollowSettings following, long seed) {
        return of(
                openTelemetry, new EmptyHistograms(), MetricSet.ALL, exporting(openTelemetry), policy, following, seed);
    }

    /** Creates telemetry that exports a metric set, with every series present from the start. */
    public static Telemetry of(
            Pipeline pipeline, MetricSet set, SpanSink sink, SpanPolicy policy, FollowSettings following, long seed) {
        return of(pipeline.openTelemetry(), pipeline.emptyHistograms(), set, sink, policy, following, seed);
    }

    private static SpanSink exporting(OpenTelemetry openTelemetry) {
        return SpanSink.exporting(Instrumentation.tracer(openTelemetry), null);
    }

    private static Telemetry of(
            OpenTelemetry openTelemetry,
            EmptyHistograms emptyHistograms,
            MetricSet set,
            SpanSink sink,
            SpanPolicy policy,
            FollowSettings following,
            long seed) {
        EventCounts counts = new EventCounts();
        Shared shared = new Shared(openTelemetry, set, List.of(counts), sink, policy, seed);
        SdkHistograms histograms = new SdkHistograms(Instrumentation.meter(openTelemetry), set, emptyHistograms);
        return new Telemetry(counts, new TraceAdmission(following, counts), histograms, shared);
    }

    /**
     * Creates one instance for each thread of a host. Their counts are exported as one sum.
     *
     * @param histograms must be registered as a metric producer with the SDK's meter provider
     */
    public static List<Telemetry> forThreads(
            ThreadHistograms histograms, OpenTelemetry openTelemetry, SpanPolicy policy, long seed) {
        List<Buckets> buckets = histograms.threads();
        List<EventCounts> perThread =
                Stream.generate(EventCounts::new).limit(buckets.size()).toList();
        Shared shared = new Shared(openTelemetry, MetricSet.ALL, perThread, exporting(openTelemetry), policy, seed);
        return IntStream.range(0, perThread.size())
                .mapToObj(thread -> new Telemetry(
                        perThread.get(thread),
                        new TraceAdmission(FollowSettings.UNLIMITED, perThread.get(thread)),
                        buckets.get(thread),
                        shared))
                .toList();
    }

    /**
     * Records an agent's event.
     *
     * @param agent the agent's id
     * @param nowNanos the time of the input that caused the event, in nanoseconds since the Unix epoch
     */
    public void record(long agent, long nowNanos, Event event) {
        recordMetricsAndLog(nowNanos, event, spans.record(agent, nowNanos, event));
    }

    /** Like {@link #record}, but never records a span, regardless of the policy. */
    public void recordWithoutSpan(long nowNanos, Event event) {
        recordMetricsAndLog(nowNanos, event, Context.root());
    }

    private void recordMetricsAndLog(long nowNanos, Event event, Context span) {
        counts.count(event);
        if (span.equals(Context.root())) {
            counts.withoutSpan();
        }
        distributions.record(nowNanos, event, span);
        shared.changeLogger().emit(nowNanos, event, span);
        if (event instanceof Event.AwarenessChanged change) {
            shared.gauges().awareness(change.awareness());
        }
        if (event instanceof Event.ClockChanged(Event.ClockChange change, long nanos) && change.compares()) {
            shared.gauges().clockAhead(nanos / 1e9);
        }
    }

    /** Returns the kernel's tracer. Only the recording thread may use it. */
    public Spans spans() {
        return spans;
    }

    /** Returns the event counts, to which the host adds its datagrams and bytes. */
    public EventCounts counts() {
        return counts;
    }

    /** Dates the log events of all threads this much later, for a host with a simulated clock. */
    public void shiftLogEvents(long nanos) {
        shared.changeLogger().shift(nanos);
    }

    /** Sets the source of the state and membership gauges. */
    public void observeState(Supplier<AgentSnapshot> source) {
        shared.gauges().setStateSource(source);
    }

    /** Starts reporting how long an agent may be away. */
    public void observeHorizon(LongSupplier seconds) {
        shared.gauges().setHorizonSource(seconds);
    }

    /** Starts reporting the agent's capacity. */
    public void observeCapacity(Supplier<Gauges.Use> source) {
        shared.gauges().setUseSource(source);
    }

    /** Sets the source of the gauges of lost groups and legacy agents. */
    public void observeSwarm(Supplier<SwarmGauges.Reading> source) {
        shared.swarm().setSource(source);
    }

    /** Sets the source of the gauge of faulty members. */
    public void observeFaulty(Supplier<List<FaultyGauge.Faulty>> source) {
        shared.faulty().setSource(source);
    }

    /** Sets the source of the service, handler and DNS metrics. */
    public void observeApplications(Supplier<ApplicationCounts> source) {
        shared.applications().setSource(source);
    }

    /** Sets the source of the trouble gauges. */
    public void observeTroubles(Supplier<Set<AgentTrouble>> source) {
        shared.gauges().setTroubleSource(source);
    }

    /** Sets the source of the question and voter gauges. */
    public void observeDecisions(Supplier<DecisionView> source) {
        shared.decisions().setSource(source);
        shared.gauges().hasVoters(() -> source.get().currentEpoch() != null);
    }

    /**
     * Sets the source of the gauge for the passport's remaining validity.
     *
     * @param secondsLeft returns 0 if the agent has no passport
     */
    public void observePassport(LongSupplier secondsLeft) {
        shared.passport().setSource(secondsLeft);
    }

    /** Sets the source of the swarm pattern gauge. */
    public void observePatterns(Supplier<List<Pattern>> source) {
        shared.patterns().setSource(source);
    }

    /** Emits the log event for a newly detected pattern. */
    public void patternDetected(long nowNanos, Pattern pattern) {
        shared.patterns().emitDetected(nowNanos, pattern);
    }

    /**
     * Unregisters the counters and gauges of all threads. Close the pipeline first, or its final export will lack them.
     */
    @Override
    public void close() {
        shared.counters().close();
        shared.gauges().close();
        shared.applications().close();
        shared.swarm().close();
        shared.faulty().close();
        shared.decisions().close();
        shared.passport().close();
        shared.patterns().close();
    }
}
