package io.murmur.telemetry.metric;

import io.murmur.schema.MurmurMetrics;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongGauge;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The remaining validity of an agent's passport. Reports nothing if the agent is not configured to have one. */
public final class PassportGauge implements AutoCloseable {
    public static final int SERIES = 1;

    private final ObservableLongGauge gauge;
    private volatile @Nullable LongSupplier secondsLeft;

    public PassportGauge(Meter meter) {
        gauge = MurmurMetrics.passportRemaining(meter).buildWithCallback(this::observe);
    }

    public void setSource(LongSupplier seconds) {
        secondsLeft = seconds;
    }

    private void observe(ObservableLongMeasurement measurement) {
        LongSupplier known = secondsLeft;
        if (known != null) {
            measurement.record(known.getAsLong());
        }
    }

    @Override
    public void close() {
        gauge.close();
    }
}
