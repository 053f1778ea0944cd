package io.murmur.telemetry.export;

import io.murmur.telemetry.metric.MetricSet;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.common.export.MemoryMode;
import io.opentelemetry.sdk.metrics.Aggregation;
import io.opentelemetry.sdk.metrics.InstrumentType;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.Data;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.metrics.export.CollectionRegistration;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import io.opentelemetry.sdk.resources.Resource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Has an endpoint for Prometheus call each metric as the Collector does. The two translate units differently: the Collector
 * calls a gauge without unit a ratio, and takes a unit in words for no unit.
 *
 * @param set with all metrics, the endpoint tells those under its own names, too
 */
public record CollectorNames(MetricReader to, MetricSet set) implements MetricReader {
    /** What Prometheus has a word for. */
    private static final Set<String> UNITS = Set.of("1", "s", "ms", "By", "%", "");

    @Override
    public void register(CollectionRegistration metrics) {
        to.register(new CollectionRegistration() {
            @Override
            public Collection<MetricData> collectAllMetrics() {
                return named(metrics.collectAllMetrics());
            }
        });
    }

    private Collection<MetricData> named(Collection<MetricData> metrics) {
        List<MetricData> named = new ArrayList<>(metrics.size());
        for (MetricData metric : metrics) {
            String unit = metric.getUnit();
            boolean gauge =
                    metric.getType() == MetricDataType.LONG_GAUGE || metric.getType() == MetricDataType.DOUBLE_GAUGE;
            if (gauge && unit.equals("1")) {
                named.add(new Named(metric, metric.getName() + "_ratio", unit));
            } else if (!unit.startsWith("{") && !UNITS.contains(unit)) {
                named.add(new Named(metric, metric.getName(), "{" + unit + "}"));
            } else {
                named.add(metric);
                continue;
            }
            if (set == MetricSet.ALL) {
                named.add(metric);
            }
        }
        return named;
    }

    /** The same under another name or with another unit. */
    private record Named(MetricData metric, String name, String unit) implements MetricData {
        @Override
        public Resource getResource() {
            return metric.getResource();
        }

        @Override
        public InstrumentationScopeInfo getInstrumentationScopeInfo() {
            return metric.getInstrumentationScopeInfo();
        }

        @Override
        public String getName() {
            return name;
        }

        @Override
        public String getDescription() {
            return metric.getDescription();
        }

        @Override
        public String getUnit() {
            return unit;
        }

        @Override
        public MetricDataType getType() {
            return metric.getType();
        }

        @Override
        public Data<?> getData() {
            return metric.getData();
        }
    }

    @Override
    public AggregationTemporality getAggregationTemporality(InstrumentType type) {
        return to.getAggregationTemporality(type);
    }

    @Override
    public Aggregation getDefaultAggregation(InstrumentType type) {
        return to.getDefaultAggregation(type);
    }

    @Override
    public MemoryMode getMemoryMode() {
        return to.getMemoryMode();
    }

    @Override
    public CompletableResultCode forceFlush() {
        return to.forceFlush();
    }

    @Override
    public CompletableResultCode shutdown() {
        return to.shutdown();
    }

    @Override
    public void close() throws IOException {
        to.close();
    }
}
