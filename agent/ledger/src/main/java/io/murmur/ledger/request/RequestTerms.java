package io.murmur.ledger.request;

import java.time.Duration;

/**
 * The deadline and trace context shared by all commands of a request.
 *
 * @param endNanos the deadline, by {@link System#nanoTime}
 * @param trace a {@code traceparent}, or empty
 */
public record RequestTerms(long endNanos, String trace) {

    public static RequestTerms within(Duration time) {
        return new RequestTerms(System.nanoTime() + time.toNanos(), "");
    }

    boolean isOver() {
        return System.nanoTime() - endNanos >= 0;
    }
}
