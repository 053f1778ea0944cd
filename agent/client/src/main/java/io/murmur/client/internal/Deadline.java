package io.murmur.client.internal;

import java.time.Duration;

/**
 * The end of a timeout on the monotonic clock.
 *
 * @param startNanos the {@link System#nanoTime} at its start
 * @param timeout its length
 */
public record Deadline(long startNanos, Duration timeout) {
    /** Starts a timeout. */
    public static Deadline after(Duration timeout) {
        return new Deadline(System.nanoTime(), timeout);
    }

    /** Returns the time that is left, or zero. */
    public Duration left() {
        Duration left = timeout.minusNanos(System.nanoTime() - startNanos);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Returns whether the timeout has elapsed, to the millisecond that requests can specify. */
    public boolean hasPassed() {
        return left().compareTo(Duration.ofMillis(1)) < 0;
    }
}
