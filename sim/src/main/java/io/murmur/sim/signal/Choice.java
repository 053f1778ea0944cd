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
public record Choice(
        TracingMode mode, SpanPolicy policy, @Nullable Window window) {
    /** Creates no spans. */
    public static Choice counted() {
        return new Choice(TracingMode.COUNTED, SpanPolicy.off(), null);
    }

    /**
     * Samples a fraction of the traces and exports all their spans.
     *
     * @param share 0 to 1
     */
    public static Choice sampled(double share) {
        return new Choice(TracingMode.SAMPLED, SpanPolicy.share(share), null);
    }

    /** Creates a span for every operation and exports a sample. */
    public static Choice all() {
        return new Choice(TracingMode.ALL, SpanPolicy.all(), null);
    }

    /** Creates and exports a span for every operation in a window. */
    public static Choice of(Window window) {
        return new Choice(TracingMode.SAMPLED, SpanPolicy.all(), window);
    }
}
