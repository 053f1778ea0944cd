package io.murmur.telemetry.rollup;

import io.murmur.hierarchical.query.rollup.Figures;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.AgentTrouble;
import io.murmur.schema.MurmurAttributes.RollupMeasure;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.Signal;
import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.vocabulary.Vocabulary;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.common.Clock;
import io.opentelemetry.sdk.metrics.data.MetricData;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces each collection of an agent's metrics with what the tree wants it to export: usually nothing, and at a
 * leader its own gauges with the counters, histograms and worst members of all below it. Thread-safe.
 */
public final class RolledUpMetrics {
    private static final Logger LOG = System.getLogger(RolledUpMetrics.class.getName());

    /** The gauges that are added over agents. */
    private static final Set<Signal.Metric> LEVELS =
            Set.of(MurmurMetrics.ROLLUP_AGENTS, MurmurMetrics.SERVICE_INSTANCES);

    /** The gauges of which the highest series are kept. */
    private static final Set<Signal.Metric> PEAKS = Set.of(
            MurmurMetrics.ROLLUP_WORST,
            MurmurMetrics.MEMBER_DEAD,
            MurmurMetrics.MEMBER_FAULTY,
            MurmurMetrics.SWARM_PATTERNS);

    /** All agents have these troubles at once, so the leaders' series show them. */
    private static final Set<String> COMMON_TROUBLES = Stream.of(
                    AgentTrouble.TELEMETRY, AgentTrouble.TREE, AgentTrouble.QUORUM)
            .map(AgentTrouble::value)
            .collect(Collectors.toUnmodifiableSet());

    private final Tree tree;
    private final Attributes self;
    private final Clock clock;
    private final long spacingNanos;
    private final long startNanos;
    private final Increments increments = new Increments();
    private final Symptoms symptoms;
    private final Totals totals = new Totals();

    private long flushedNanos;
    private boolean hasExported;
    private boolean stopped;
    private boolean warned;

    /** The outcome of the last flush. */
    private @Nullable Figures exported;

    /** The agent's kernel. */
    @FunctionalInterface
    public interface Tree {
        /** See {@link io.murmur.hierarchical.query.rollup.Rollup#flush}. */
        @Nullable
        Figures flush(Figures own, boolean alone, boolean last);
    }

    /** @param interval the usual time between collections. More frequent ones repeat the last outcome */
    public RolledUpMetrics(Tree tree, AgentResource agent, Duration interval, Clock clock) {
        this.tree = tree;
        this.self = Attributes.of(
                MurmurAttributes.PEER_ID, Vocabulary.id(agent.id()),
                MurmurAttributes.PEER_NAME, agent.name(),
                MurmurAttributes.PEER_ZONE, Vocabulary.zone(agent.zone()));
        this.clock = clock;
        this.spacingNanos = interval.toNanos() / 2;
        this.startNanos = clock.now();
        this.symptoms = new Symptoms(clock.nanoTime());
        this.flushedNanos = clock.nanoTime() - spacingNanos;
    }

    /**
     * Returns what to export.
     *
     * @param own all cumulative metrics of this agent
     * @param last whether the agent is about to stop
     */
    public synchronized Collection<MetricData> collect(Collection<MetricData> own, boolean last) {
        if (!stopped && (last || clock.nanoTime() - flushedNanos >= spacingNanos)) {
            stopped = last;
            flushedNanos = clock.nanoTime();
            flush(own, last);
        }
        if (exported == null || own.isEmpty()) {
            return List.of();
        }

        Points points = new Points(own.iterator().next().getResource(), startNanos, clock.now());
        List<MetricData> metrics = new ArrayList<>(totals.metrics(points));
        addGauges(exported.levels(), LEVELS, points, metrics);
        addGauges(exported.peaks(), PEAKS, points, metrics);
        if (Symptoms.sum(metrics, MurmurMetrics.ROLLUP_AGENTS) <= 1) {
            // An isolated agent takes all others for dead, and they export nothing that would refute it.
            metrics.removeIf(metric -> metric.getName().equals(MurmurMetrics.MEMBER_DEAD.name()));
        }
        own.stream().filter(metric -> !isRolledUp(metric.getName())).forEach(metrics::add);
        return metrics;
    }

    private static boolean isRolledUp(String name) {
        Signal.Metric metric = SeriesName.find(name);
        return metric != null && (Increments.covers(name) || LEVELS.contains(metric) || PEAKS.contains(metric));
    }

    private void flush(Collection<MetricData> own, boolean last) {
        Figures figures = new Figures();
        increments.next(own).forEach((series, increment) -> {
            totals.add(series, 0); // a rate needs a sample before the first increment
            if (increment > 0) {
                put(series, increment, figures.counts());
            }
        });
        put(new SeriesName(MurmurMetrics.ROLLUP_AGENTS, Attributes.empty(), ""), 1, figures.levels());
        LEVELS.forEach(metric -> putGauge(metric, own, figures.levels()));
        PEAKS.forEach(metric -> putGauge(metric, own, figures.peaks()));
        symptoms.of(own, flushedNanos).forEach((measure, value) -> {
            Attributes attributes = self.toBuilder()
                    .put(MurmurAttributes.ROLLUP_MEASURE, measure.value())
                    .build();
            SeriesName series = new SeriesName(MurmurMetrics.ROLLUP_WORST, attributes, "");
            put(series, sign(series) * (long) Math.ceil(value * SeriesName.MILLIONTHS), figures.peaks());
        });

        // only a successful export ends the trouble of a failed one
        boolean retries = hasExported && hasTrouble(own, AgentTrouble.TELEMETRY.value()::equals);
        exported = tree.flush(figures, retries || exportsForItself(own), last);
        if (exported != null) {
            hasExported = true;
            exported.counts().forEach((name, increment) -> {
                SeriesName series = SeriesName.parse(name);
                if (series == null || !totals.add(series, increment)) {
                    warn(name);
                }
            });
        }
    }

    /** The alerts need the gauges of an agent with a trouble, of a voter and of a ledger replica; dashboards those of teams. */
    private static boolean exportsForItself(Collection<MetricData> own) {
        return hasTrouble(own, trouble -> !COMMON_TROUBLES.contains(trouble))
                || Symptoms.sum(own, MurmurMetrics.AGENT_VOTER) > 0
                || Symptoms.sum(own, MurmurMetrics.LEDGER_TROUBLES) > 0
                || Symptoms.sum(own, MurmurMetrics.TEAM_QUOTA) > 0
                || Points.of(MurmurMetrics.LEDGER_TERM, own).findAny().isPresent();
    }

    private static boolean hasTrouble(Collection<MetricData> own, Predicate<String> which) {
        return Symptoms.sum(
                        own,
                        MurmurMetrics.AGENT_TROUBLES,
                        series -> which.test(String.valueOf(series.get(MurmurAttributes.AGENT_TROUBLE))))
                > 0;
    }

    /** The worst passport is the one with the least time left. */
    private static int sign(SeriesName series) {
        return RollupMeasure.PASSPORT.value().equals(series.attributes().get(MurmurAttributes.ROLLUP_MEASURE)) ? -1 : 1;
    }

    private void putGauge(Signal.Metric metric, Collection<MetricData> own, Map<String, Long> to) {
        Points.of(metric, own)
                .forEach(point ->
                        put(new SeriesName(metric, point.getAttributes(), ""), Points.scaled(metric, point), to));
    }

    private void put(SeriesName series, long value, Map<String, Long> to) {
        String name = series.text();
        if (name == null) {
            warn(series.metric().name());
        } else {
            to.merge(name, value, Long::sum);
        }
    }

    private void addGauges(Map<String, Long> values, Set<Signal.Metric> allowed, Points points, List<MetricData> to) {
        Map<Signal.Metric, Map<Attributes, Long>> gauges = new HashMap<>();
        values.forEach((name, value) -> {
            SeriesName series = SeriesName.parse(name);
            if (series == null || !allowed.contains(series.metric())) {
                warn(name);
            } else {
                gauges.computeIfAbsent(series.metric(), _ -> new HashMap<>())
                        .put(series.attributes(), sign(series) * value);
            }
        });
        gauges.forEach((metric, series) -> to.add(points.metric(metric, series)));
    }

    private void warn(String series) {
        if (!warned) {
            warned = true;
            LOG.log(
                    Logger.Level.WARNING,
                    "telemetry.rollup omits a series of {0}: this release does not know it, or it exceeds the limits."
                            + " Further omissions are not logged",
                    series.replaceFirst("(?s)[^\\w.].*", ""));
        }
    }
}
