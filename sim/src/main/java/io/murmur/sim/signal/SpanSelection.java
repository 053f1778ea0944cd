package io.murmur.sim.signal;

import io.murmur.telemetry.trace.SpanPolicy;
import org.jspecify.annotations.Nullable;

/**
 * Selects which operations of a run become spans, and which spans are exported.
 *
 * @param mode the mode to report
 * @param policy decides which operations become spans
 * @param window restricts spans to some agents and rounds; null for no restriction
 */
public record SpanSelection(
        TracingMode mode, SpanPolicy policy, @Nullable Window window) {
    /** Creates no spans. */
    public static SpanSelection counted() {
        return new SpanSelection(TracingMode.COUNTED, SpanPolicy.off(), null);
    }

    /**
     * Samples a fraction of the traces and exports all their spans.
     *
     * @param share 0 to 1
     */
    public static SpanSelection sampled(double share) {
        return new SpanSelection(TracingMode.SAMPLED, SpanPolicy.share(share), null);
    }

    /** Creates a span for every operation and exports a sample. */
    public static SpanSelection all() {
        return new SpanSelection(TracingMode.ALL, SpanPolicy.all(), null);
    }

    /** Creates and exports a span for every operation in a window. */
    public static SpanSelection of(Window window) {
        return new SpanSelection(TracingMode.SAMPLED, SpanPolicy.all(), window);
    }
}
