package io.murmur.telemetry.rollup;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.ExchangeOutcome;
import io.murmur.schema.MurmurAttributes.HandlerOutcome;
import io.murmur.schema.MurmurAttributes.RollupMeasure;
import io.murmur.schema.MurmurAttributes.ServiceHealth;
import io.murmur.schema.MurmurAttributes.StateMergeOutcome;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.Signal;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Predicate;

/** Derives from an agent's metrics the values by which its leader ranks it. They are those that alerts test. */
final class Symptoms {
    /** The range of the rates in the alert rules. */
    private static final long WINDOW_NANOS = Duration.ofMinutes(5).toNanos();

    /** Bounds the samples if the interval is very short. */
    private static final long SPACING_NANOS = WINDOW_NANOS / 32;

    private final Deque<Sample> window = new ArrayDeque<>();

    /** Cumulative counts, and for a ratio its denominator. */
    private record Sample(long nanos, Map<RollupMeasure, Double> counts, Map<RollupMeasure, Double> among) {}

    Symptoms(long nowNanos) {
        window.add(new Sample(nowNanos, Map.of(), Map.of()));
    }

    /** Returns the measures that are not zero. */
    Map<RollupMeasure, Double> of(Collection<MetricData> own, long nowNanos) {
        Sample now = sample(own, nowNanos);
        while (window.size() > 1 && nowNanos - window.getFirst().nanos > WINDOW_NANOS) {
            window.removeFirst();
        }
        Sample first = window.getFirst();
        if (nowNanos - window.getLast().nanos >= SPACING_NANOS) {
            window.add(now);
        }

        Map<RollupMeasure, Double> values = new EnumMap<>(RollupMeasure.class);
        now.counts.forEach((measure, count) -> {
            Double among = now.among.get(measure);
            double divisor =
                    among == null ? (nowNanos - first.nanos) / 1e9 : among - first.among.getOrDefault(measure, 0.);
            values.put(measure, (count - first.counts.getOrDefault(measure, 0.)) / divisor);
        });
        values.put(RollupMeasure.AWARENESS, sum(own, MurmurMetrics.AGENT_AWARENESS_SCORE));
        values.put(RollupMeasure.PASSPORT, sum(own, MurmurMetrics.PASSPORT_REMAINING));
        values.put(
                RollupMeasure.UNHEALTHY_SERVICES,
                sum(
                        own,
                        MurmurMetrics.SERVICE_INSTANCES,
                        is(MurmurAttributes.SERVICE_HEALTH, ServiceHealth.UNHEALTHY.value())));
        Predicate<Attributes> old = series -> String.valueOf(series.get(MurmurAttributes.JVM_MEMORY_POOL_NAME))
                .matches(".*(Old|Tenured).*|ZHeap|Shenandoah");
        values.put(
                RollupMeasure.HEAP,
                sum(own, MurmurMetrics.JVM_MEMORY_USED_AFTER_LAST_GC, old)
                        / sum(own, MurmurMetrics.JVM_MEMORY_LIMIT, old));
        values.values().removeIf(value -> !(value > 0 && Double.isFinite(value)));
        return values;
    }

    private static Sample sample(Collection<MetricData> own, long nowNanos) {
        Map<RollupMeasure, Double> counts = Map.of(
                RollupMeasure.THROTTLED_DATAGRAMS, sum(own, MurmurMetrics.NETWORK_THROTTLES),
                RollupMeasure.INVALID_DATAGRAMS, sum(own, MurmurMetrics.WIRE_REFUSALS),
                RollupMeasure.DROPPED_SPANS,
                        sum(own, MurmurMetrics.OTEL_SDK_PROCESSOR_SPAN_PROCESSED, Symptoms::failed),
                RollupMeasure.FORGED_ENTRIES,
                        sum(
                                own,
                                MurmurMetrics.STATE_MERGES,
                                is(MurmurAttributes.STATE_MERGE_OUTCOME, StateMergeOutcome.FORGED.value())),
                RollupMeasure.FAILED_HANDLERS,
                        sum(
                                own,
                                MurmurMetrics.HANDLER_RUNS,
                                is(MurmurAttributes.HANDLER_OUTCOME, HandlerOutcome.SUCCEEDED.value())
                                        .negate()),
                RollupMeasure.UNANSWERED_EXCHANGES,
                        sum(
                                own,
                                MurmurMetrics.GOSSIP_EXCHANGES,
                                is(MurmurAttributes.EXCHANGE_OUTCOME, ExchangeOutcome.UNANSWERED.value())),
                RollupMeasure.FAILED_REQUESTS, sum(own, MurmurMetrics.HTTP_SERVER_REQUEST_DURATION, Symptoms::failed));
        Map<RollupMeasure, Double> among = Map.of(
                RollupMeasure.UNANSWERED_EXCHANGES, sum(own, MurmurMetrics.GOSSIP_EXCHANGES),
                RollupMeasure.FAILED_REQUESTS, sum(own, MurmurMetrics.HTTP_SERVER_REQUEST_DURATION));
        return new Sample(nowNanos, counts, among);
    }

    private static Predicate<Attributes> is(AttributeKey<String> key, String value) {
        return series -> value.equals(series.get(key));
    }

    private static boolean failed(Attributes series) {
        return series.get(MurmurAttributes.ERROR_TYPE) != null;
    }

    static double sum(Collection<MetricData> own, Signal.Metric metric) {
        return sum(own, metric, _ -> true);
    }

    /** Adds the values of some series, or the counts of a histogram. */
    static double sum(Collection<MetricData> own, Signal.Metric metric, Predicate<Attributes> which) {
        return Points.of(metric, own)
                .filter(point -> which.test(point.getAttributes()))
                .mapToDouble(point -> point instanceof HistogramPointData histogram
                        ? (double) histogram.getCount()
                        : Points.value(point))
                .sum();
    }
}
