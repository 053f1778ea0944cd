package io.murmur.protocol.host;

import org.jspecify.annotations.Nullable;

/** A smoothed round-trip time and its variation, from which timeouts derive (RFC 6298, section 2). */
final class RoundTrips {
    /** Shorter round trips affect no timeout, so an agent that has seen no other needs no estimate. */
    private static final long NEGLIGIBLE_NANOS = 4_000_000L;

    /** A single slow peer can raise the estimate only gradually, because samples are capped at twice the timeout. */
    private static final long FIRST_SAMPLE_NANOS_MAX = 500_000_000L;

    /** Measured delay raises no timeout beyond this. */
    private static final long TIMEOUT_NANOS_MAX = 2_000_000_000L;

    private long smoothedNanos;
    private long variationNanos;

    private void sample(long nanos) {
        long capped = Math.min(nanos, Math.max(FIRST_SAMPLE_NANOS_MAX, 2 * timeoutNanos()));
        variationNanos += (Math.abs(capped - smoothedNanos) - variationNanos) / 4;
        smoothedNanos += (capped - smoothedNanos) / 8;
    }

    /** Returns the time within which nearly all responses arrive. */
    private long timeoutNanos() {
        return smoothedNanos + Math.max(4 * variationNanos, smoothedNanos / 4);
    }

    /** Returns the timeout of a request by an agent that is itself late by {@code latenessNanos}. */
    static long timeoutNanos(@Nullable RoundTrips estimate, long latenessNanos, long floorNanos) {
        long delayNanos = latenessNanos + (estimate == null ? 0 : estimate.timeoutNanos());
        return Math.max(floorNanos, Math.min(delayNanos, TIMEOUT_NANOS_MAX));
    }

    /** Returns the estimate with one more sample, or null if it is negligible. */
    static @Nullable RoundTrips update(@Nullable RoundTrips known, long nanos) {
        if (known == null && nanos < NEGLIGIBLE_NANOS) {
            return null;
        }
        RoundTrips estimate = known == null ? new RoundTrips() : known;
        estimate.sample(nanos);
        return estimate.timeoutNanos() < NEGLIGIBLE_NANOS ? null : estimate;
    }
}
