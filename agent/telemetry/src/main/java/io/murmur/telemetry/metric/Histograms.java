package io.murmur.telemetry.metric;

import io.opentelemetry.context.Context;

/** Records histogram measurements. */
public interface Histograms {
    /**
     * Records a measurement.
     *
     * @param series the index among the measure's series
     * @param context the operation's context; a sampled span in it may become an exemplar
     */
    void record(Measure measure, int series, double value, Context context);
}
