package io.murmur.sim.signal;

import io.murmur.telemetry.trace.SpanPolicy;
import org.jspecify.annotations.Nullable;

/**
 * Decides which operations of a run become spans, and which spans are exported.
 *
 * @param mode the name of this choice
 * @param policy decides which operations become spans
 * @param window outside of which there are no spans; null for everywhere
 */
public record Choice(
        TracingMode mode, SpanPolicy policy, @Nullable Window window) {
    /** Chooses no operation. */
    public static Choice counted() {
        return new Choice(TracingMode.COUNTED, SpanPolicy.off(), null);
    }

    /**
     * Chooses a share of all traces, and exports each span.
     *
     * @param share 0 to 1
     */
    public static Choice sampled(double share) {
        return new Choice(TracingMode.SAMPLED, SpanPolicy.share(share), null);
    }

    /** Chooses every operation, and exports a sample of the spans. */
    public static Choice all() {
        return new Choice(TracingMode.ALL, SpanPolicy.all(), null);
    }

    /** Chooses every operation of some agents in some rounds, and exports each span. */
    public static Choice of(Window window) {
        return new Choice(TracingMode.SAMPLED, SpanPolicy.all(), window);
    }
}
