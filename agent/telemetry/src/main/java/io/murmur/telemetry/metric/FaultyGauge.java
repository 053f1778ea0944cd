package io.murmur.telemetry.metric;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.telemetry.vocabulary.Vocabulary;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongGauge;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.List;
import java.util.function.Supplier;

/** Names the members that have provably broken the protocol. A swarm without any has no series. */
public final class FaultyGauge implements AutoCloseable {
    public static final int SERIES = 3;

    private final ObservableLongGauge gauge;
    private volatile Supplier<List<Faulty>> source = List::of;

    /** A faulty member. Its name and zone are empty if it is in another group. */
    public record Faulty(long id, String name, String zone) {}

    public FaultyGauge(Meter meter) {
        gauge = MurmurMetrics.memberFaulty(meter).buildWithCallback(this::observe);
    }

    public void setSource(Supplier<List<Faulty>> now) {
        source = now;
    }

    private void observe(ObservableLongMeasurement measurement) {
        source.get().stream().limit(SERIES).forEach(member -> measurement.record(1, attributes(member)));
    }

    private static Attributes attributes(Faulty member) {
        String id = Vocabulary.id(member.id());
        return Attributes.of(
                MurmurAttributes.PEER_ID,
                id,
                MurmurAttributes.PEER_NAME,
                member.name().isEmpty() ? id : member.name(),
                MurmurAttributes.PEER_ZONE,
                Vocabulary.zone(member.zone()));
    }

    @Override
    public void close() {
        gauge.close();
    }
}
