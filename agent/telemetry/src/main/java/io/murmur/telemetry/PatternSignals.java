package io.murmur.telemetry;

import io.murmur.protocol.pattern.Pattern;
import io.murmur.protocol.pattern.PatternKind;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurEvents;
import io.murmur.schema.MurmurMetrics;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.logs.LogRecordBuilder;
import io.opentelemetry.api.logs.Logger;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongGauge;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Reports swarm-wide behaviour patterns: a log event when one starts, and a gauge while it lasts. */
final class PatternSignals implements AutoCloseable {
    static final int SERIES = PatternKind.values().length;

    private final Logger logger;
    private final ObservableLongGauge gauge;
    private volatile Supplier<List<Pattern>> current = List::of;

    PatternSignals(Meter meter, Logger logger) {
        this.logger = logger;
        this.gauge = MurmurMetrics.swarmPatterns(meter).buildWithCallback(this::observe);
    }

    void setSource(Supplier<List<Pattern>> source) {
        current = source;
    }

    void emitDetected(long nowNanos, Pattern pattern) {
        LogRecordBuilder event = MurmurEvents.swarmPattern(logger, pattern.agents(), kind(pattern.kind()))
                .setTimestamp(nowNanos, TimeUnit.NANOSECONDS)
                .setSeverity(Severity.INFO);
        if (!pattern.subject().isEmpty()) {
            event.setAttribute(MurmurAttributes.PATTERN_SUBJECT, pattern.subject());
        }
        event.emit();
    }

    private void observe(ObservableLongMeasurement measurement) {
        Map<PatternKind, Integer> counts = new EnumMap<>(PatternKind.class);
        current.get().forEach(pattern -> counts.merge(pattern.kind(), 1, Integer::sum));
        counts.forEach((kind, count) -> measurement.record(
                count, Attributes.of(MurmurAttributes.PATTERN_KIND, kind(kind).value())));
    }

    private static MurmurAttributes.PatternKind kind(PatternKind kind) {
        return switch (kind) {
            case LOCKSTEP -> MurmurAttributes.PatternKind.LOCKSTEP;
            case CASCADE -> MurmurAttributes.PatternKind.CASCADE;
            case CONVERGENCE -> MurmurAttributes.PatternKind.CONVERGENCE;
            case SPLIT -> MurmurAttributes.PatternKind.SPLIT;
            case ANOMALY -> MurmurAttributes.PatternKind.ANOMALY;
            case HERDING -> MurmurAttributes.PatternKind.HERDING;
        };
    }

    @Override
    public void close() {
        gauge.close();
    }
}
