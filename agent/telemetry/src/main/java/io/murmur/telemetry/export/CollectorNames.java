package io.murmur.telemetry.export;

import io.murmur.telemetry.metric.MetricSet;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.metrics.data.Data;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.resources.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Makes the agent's Prometheus endpoint name metrics as the Collector does. The two translate units differently: the
 * Collector appends {@code _ratio} to a dimensionless gauge, and ignores a unit that is a plain word.
 *
 * @param set with the full set, renamed metrics are also exported under the endpoint's own names
 */
public record CollectorNames(MetricSet set) implements UnaryOperator<Collection<MetricData>> {
    /** The units that both translate to the same suffix. */
    private static final Set<String> UNITS = Set.of("1", "s", "ms", "By", "%", "");

    @Override
    public Collection<MetricData> apply(Collection<MetricData> metrics) {
        List<MetricData> named = new ArrayList<>(metrics.size());
        for (MetricData metric : metrics) {
            String unit = metric.getUnit();
            boolean gauge =
                    metric.getType() == MetricDataType.LONG_GAUGE || metric.getType() == MetricDataType.DOUBLE_GAUGE;
            if (gauge && unit.equals("1")) {
                named.add(new Renamed(metric, metric.getName() + "_ratio", unit));
            } else if (!unit.startsWith("{") && !UNITS.contains(unit)) {
                named.add(new Renamed(metric, metric.getName(), "{" + unit + "}"));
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

    /** A metric with a different name or unit. */
    private record Renamed(MetricData metric, String name, String unit) implements MetricData {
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
}
