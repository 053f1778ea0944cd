package io.murmur.telemetry;

import io.murmur.hierarchical.voting.chain.DecisionEvent;
import io.murmur.hierarchical.voting.chain.DecisionView;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.pattern.Pattern;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.schema.MurmurAttributes.AgentTrouble;
import io.murmur.schema.MurmurSchema;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.metric.ApplicationCounts;
import io.murmur.telemetry.metric.ApplicationMetrics;
import io.murmur.telemetry.metric.Buckets;
import io.murmur.telemetry.metric.Cells;
import io.murmur.telemetry.metric.Counters;
import io.murmur.telemetry.metric.DecisionGauges;
import io.murmur.telemetry.metric.Distributions;
import io.murmur.telemetry.metric.EmptyHistograms;
import io.murmur.telemetry.metric.Gauges;
import io.murmur.telemetry.metric.Histograms;
import io.murmur.telemetry.metric.Holdings;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.metric.PassportGauge;
import io.murmur.telemetry.metric.SdkHistograms;
import io.murmur.telemetry.metric.Tally;
import io.murmur.telemetry.metric.ThreadHistograms;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.QuestionTraces;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.telemetry.trace.Spans;
import io.murmur.telemetry.trace.TraceAdmission;
import io.murmur.telemetry.vocabulary.Build;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.logs.Logger;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the events of one thread's agents into signals. It counts and measures each event. It records a span if the
 * policy picks the event, and a log event if something has changed. A host calls it from its {@code observe}. It never
 * blocks, and never throws because of what an event holds.
 *
 * <p>One thread calls it. Any thread may collect the counts.
 */
public final class Telemetry implements AutoCloseable {
    private final Tally tally;
    private final TraceAdmission follower;
    private final QuestionTraces questions = new QuestionTraces();
    private final Distributions distributions;
    private final Shared shared;

    /** What the threads of a host have in common. */
    private record Shared(
            Counters counters,
            Gauges gauges,
            ApplicationMetrics applications,
            DecisionGauges decisions,
            PassportGauge passport,
            PatternSignals patterns,
            Spans spans,
            Journal journal) {
        Shared(OpenTelemetry openTelemetry, MetricSet set, List<Tally> tallies, SpanPolicy policy, long seed) {
            Tracer tracer = openTelemetry
                    .getTracerProvider()
                    .tracerBuilder(Build.SCOPE)
                    .setSchemaUrl(MurmurSchema.URL)
                    .build();
            Logger logger = openTelemetry
                    .getLogsBridge()
                    .loggerBuilder(Build.SCOPE)
                    .setSchemaUrl(MurmurSchema.URL)
                    .build();
            Meter meter = meter(openTelemetry);
            this(
                    new Counters(meter, set, tallies),
                    new Gauges(meter),
                    new ApplicationMetrics(meter),
                    new DecisionGauges(meter),
                    new PassportGauge(meter),
                    new PatternSignals(meter, logger),
                    new Spans(tracer, policy, seed),
                    new Journal(logger));
        }
    }

    private Telemetry(Tally tally, TraceAdmission follower, Histograms histograms, Shared shared) {
        this.tally = tally;
        this.follower = follower;
        this.distributions = new Distributions(histograms);
        this.shared = shared;
    }

    /** The most series that these metrics can have, whatever happens: one for each combination of attributes that there is. */
    public static int seriesMax() {
        return Cells.COUNT
                + Gauges.SERIES
                + ApplicationMetrics.SERIES
                + DecisionGauges.SERIES
                + PassportGauge.SERIES
                + PatternSignals.SERIES
                + Distributions.SERIES;
    }

    /**
     * The telemetry of a host with one thread, through an SDK whose span ids come from {@code DerivedIds}.
     *
     * @param policy which operations become spans
     * @param seed one number for all agents of a swarm: those that differ in it do not find each other's traces
     */
    public static Telemetry of(OpenTelemetry openTelemetry, SpanPolicy policy, long seed) {
        return of(openTelemetry, policy, FollowSettings.NONE, seed);
    }

    /** The same, of a host that also continues traces of others. */
    public static Telemetry of(OpenTelemetry openTelemetry, SpanPolicy policy, FollowSettings following, long seed) {
        return of(openTelemetry, new EmptyHistograms(), MetricSet.ALL, policy, following, seed);
    }

    /** Makes telemetry that tells a set of metrics, each from the start. */
    public static Telemetry of(
            Pipeline pipeline, MetricSet set, SpanPolicy policy, FollowSettings following, long seed) {
        return of(pipeline.openTelemetry(), pipeline.blanks(), set, policy, following, seed);
    }

    private static Telemetry of(
            OpenTelemetry openTelemetry,
            EmptyHistograms blanks,
            MetricSet set,
            SpanPolicy policy,
            FollowSettings following,
            long seed) {
        Tally tally = new Tally();
        Shared shared = new Shared(openTelemetry, set, List.of(tally), policy, seed);
        SdkHistograms histograms = new SdkHistograms(meter(openTelemetry), set, blanks);
        return new Telemetry(tally, new TraceAdmission(following, tally), histograms, shared);
    }

    /**
     * As {@link #of}, one for each thread of a host; what they count is told as one sum.
     *
     * @param histograms those of all threads, which the SDK's meter provider has as a producer of metrics
     */
    public static List<Telemetry> forThreads(
            ThreadHistograms histograms, OpenTelemetry openTelemetry, SpanPolicy policy, long seed) {
        List<Buckets> buckets = histograms.threads();
        List<Tally> tallies = Stream.generate(Tally::new).limit(buckets.size()).toList();
        Shared shared = new Shared(openTelemetry, MetricSet.ALL, tallies, policy, seed);
        return IntStream.range(0, tallies.size())
                .mapToObj(thread -> new Telemetry(
                        tallies.get(thread),
                        new TraceAdmission(FollowSettings.NONE, tallies.get(thread)),
                        buckets.get(thread),
                        shared))
                .toList();
    }

    private static Meter meter(OpenTelemetry openTelemetry) {
        return openTelemetry
                .getMeterProvider()
                .meterBuilder(Build.SCOPE)
                .setSchemaUrl(MurmurSchema.URL)
                .build();
    }

    /**
     * Takes an event of an agent.
     *
     * @param agent the agent's id
     * @param nowNanos the time of the input that the agent was at work on, in nanoseconds since the Unix epoch
     */
    public void record(long agent, long nowNanos, Event event) {
        Context span = event instanceof DecisionEvent decision
                ? shared.spans().record(agent, nowNanos, decision, questions)
                : shared.spans().record(agent, nowNanos, event, follower);
        if (!span.equals(Context.root())) {
            questions.recorded(agent, nowNanos, event, span);
        }
        tell(nowNanos, event, span);
    }

    /** As {@link #record}, for an operation that shall not be a span whatever the policy says. */
    public void recordWithoutSpan(long nowNanos, Event event) {
        tell(nowNanos, event, Context.root());
    }

    private void tell(long nowNanos, Event event, Context span) {
        tally.count(event);
        if (span.equals(Context.root())) {
            tally.withoutSpan();
        }
        distributions.record(event, span);
        shared.journal().tell(nowNanos, event, span);
        if (event instanceof Event.AwarenessChanged change) {
            shared.gauges().awareness(change.awareness());
        }
        if (event instanceof Event.ClockChanged(Event.ClockChange change, long nanos) && change.compares()) {
            shared.gauges().clockAhead(nanos / 1e9);
        }
    }

    /**
     * The agent is about to make a write that its application asked for within a trace: the context to make it with. Called
     * right before, on the same thread.
     *
     * @param parent the span that the write is part of
     * @return null if the write is not followed: its trace is not recorded, or the settings bound it
     */
    public @Nullable CreationContext begin(SpanContext parent, long agent, long nowNanos) {
        return follower.begin(parent, agent, nowNanos);
    }

    /** What the host counts of its own: datagrams and bytes. */
    public Tally tally() {
        return tally;
    }

    /** Has the agent's holdings and members reported at each collection from now on. Any thread may call this. */
    public void holds(Supplier<Holdings> now) {
        shared.gauges().holds(now);
    }

    /** Has what the agent does for applications reported at each collection from now on. Any thread may call this. */
    public void serves(Supplier<ApplicationCounts> now) {
        shared.applications().follows(now);
    }

    /** Has the agent's troubles reported at each collection from now on. Any thread may call this. */
    public void troubles(Supplier<Set<AgentTrouble>> now) {
        shared.gauges().troubled(now);
    }

    /** Has what the agent knows of questions and voters reported at each collection from now on. Any thread may call this. */
    public void decides(Supplier<DecisionView> now) {
        shared.decisions().decides(now);
        shared.gauges().hasVoters(() -> now.get().founding() != null);
    }

    /**
     * Has the time that the agent's passport still holds reported at each collection from now on. Any thread may call this.
     *
     * @param secondsLeft 0 if the agent has no passport
     */
    public void passport(LongSupplier secondsLeft) {
        shared.passport().follows(secondsLeft);
    }

    /** Has the patterns that the agent sees in the swarm reported at each collection from now on. Any thread may call this. */
    public void patterns(Supplier<List<Pattern>> now) {
        shared.patterns().follows(now);
    }

    /** Tells that a pattern began. */
    public void began(long nowNanos, Pattern pattern) {
        shared.patterns().began(nowNanos, pattern);
    }

    /** Stops telling counts, those of all threads; an export after this has none, so the pipeline is closed first. */
    @Override
    public void close() {
        shared.counters().close();
        shared.gauges().close();
        shared.applications().close();
        shared.decisions().close();
        shared.passport().close();
        shared.patterns().close();
    }
}
