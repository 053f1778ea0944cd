package io.murmur.ledger.request;

import java.time.Duration;

/**
 * The deadline and trace context shared by all commands of a request.
 *
 * @param endNanos the deadline, by {@link System#nanoTime}
 * @param trace a {@code traceparent}, or empty
 */
public record RequestContext(long endNanos, String trace) {

    public static RequestContext within(Duration time) {
        return new RequestContext(System.nanoTime() + time.toNanos(), "");
    }

    boolean isExpired() {
        return System.nanoTime() - endNanos >= 0;
    }
}
