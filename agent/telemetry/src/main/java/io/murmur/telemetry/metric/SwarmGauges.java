package io.murmur.telemetry.metric;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.LegacyKind;
import io.murmur.schema.MurmurMetrics;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.function.Supplier;

/** Gauges of what every agent knows about the whole swarm. A swarm without lost groups or legacy agents has no series. */
public final class SwarmGauges implements AutoCloseable {
    public static final int SERIES = 2;

    private final ObservableLongMeasurement lost;
    private final ObservableLongMeasurement legacy;
    private final BatchCallback callback;
    private volatile Supplier<Reading> source = () -> new Reading(0, false);

    /** What an agent knows at present. */
    public record Reading(int lostGroups, boolean flatAgents) {}

    public SwarmGauges(Meter meter) {
        lost = MurmurMetrics.hierarchyLostGroups(meter).buildObserver();
        legacy = MurmurMetrics.swarmLegacy(meter).buildObserver();
        callback = meter.batchCallback(this::observe, lost, legacy);
    }

    public void setSource(Supplier<Reading> now) {
        source = now;
    }

    private void observe() {
        Reading now = source.get();
        if (now.lostGroups() > 0) {
            lost.record(now.lostGroups());
        }
        if (now.flatAgents()) {
            legacy.record(1, Attributes.of(MurmurAttributes.LEGACY_KIND, LegacyKind.FLAT.value()));
        }
    }

    @Override
    public void close() {
        callback.close();
    }
}
