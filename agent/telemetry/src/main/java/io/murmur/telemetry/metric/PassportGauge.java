package io.murmur.telemetry.metric;

import io.murmur.schema.MurmurMetrics;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongGauge;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** For how long an agent still has a passport. An agent that is to have none reports nothing. */
public final class PassportGauge implements AutoCloseable {
    public static final int SERIES = 1;

    private final ObservableLongGauge gauge;
    private volatile @Nullable LongSupplier secondsLeft;

    public PassportGauge(Meter meter) {
        gauge = MurmurMetrics.passportRemaining(meter).buildWithCallback(this::tell);
    }

    public void follows(LongSupplier seconds) {
        secondsLeft = seconds;
    }

    private void tell(ObservableLongMeasurement to) {
        LongSupplier known = secondsLeft;
        if (known != null) {
            to.record(known.getAsLong());
        }
    }

    @Override
    public void close() {
        gauge.close();
    }
}
