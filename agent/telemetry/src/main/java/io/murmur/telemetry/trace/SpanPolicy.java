package io.murmur.telemetry.trace;

/**
 * The sampler for operations. Like OpenTelemetry's ratio sampler, it decides by trace id alone, so agents with the same
 * policy record complete traces without coordination.
 */
public final class SpanPolicy {
    private static final SpanPolicy OFF = new SpanPolicy(-1);
    private static final SpanPolicy ALL = new SpanPolicy(Long.MAX_VALUE);

    private final long threshold;

    private SpanPolicy(long threshold) {
        this.threshold = threshold;
    }

    /** Samples nothing. */
    public static SpanPolicy off() {
        return OFF;
    }

    /** Samples every operation of every agent, whatever the size of the swarm. */
    public static SpanPolicy all() {
        return ALL;
    }

    /**
     * Samples a fraction of traces.
     *
     * @param share the sampling ratio, 0 to 1
     */
    public static SpanPolicy share(double share) {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException("share " + share + " is not in 0..1");
        }
        return share == 0 ? OFF : new SpanPolicy((long) (share * Long.MAX_VALUE));
    }

    /** Returns whether any trace can be sampled. */
    boolean active() {
        return threshold >= 0;
    }

    /** Returns whether this is {@link #all}, which needs no contexts and so leaves all datagrams unchanged. */
    @SuppressWarnings("ReferenceEquality") // a share of 1 has the same threshold
    boolean isExhaustive() {
        return this == ALL;
    }

    public boolean samples(long traceLow) {
        return (traceLow & Long.MAX_VALUE) <= threshold;
    }
}
