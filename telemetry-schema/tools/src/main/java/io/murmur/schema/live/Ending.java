package io.murmur.schema.live;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Decides when a live-check stops: on request, after a fixed duration, or after a period of inactivity. */
public final class Ending {
    private final long startNanos = System.nanoTime();
    private final @Nullable Duration duration;
    private final @Nullable Duration inactivity;
    private long lastNanos = startNanos;
    private boolean stopRequested;

    /**
     * Starts both timers.
     *
     * @param duration null for no limit
     * @param inactivity null for no limit
     */
    public Ending(@Nullable Duration duration, @Nullable Duration inactivity) {
        this.duration = duration;
        this.inactivity = inactivity;
    }

    /** Resets the inactivity timer. */
    public synchronized void active() {
        lastNanos = System.nanoTime();
    }

    /** Stops the live-check now. */
    public synchronized void ask() {
        stopRequested = true;
        notifyAll();
    }

    /** Blocks until the live-check should stop. */
    public synchronized void await() throws InterruptedException {
        long left = left();
        while (!stopRequested && left > 0) {
            if (left == Long.MAX_VALUE) {
                wait();
            } else {
                // Round up, because wait(0) blocks forever.
                wait(left / 1_000_000 + 1);
            }
            left = left();
        }
    }

    /** Returns the nanoseconds until the next timeout. */
    private long left() {
        long now = System.nanoTime();
        return Math.min(left(duration, now - startNanos), left(inactivity, now - lastNanos));
    }

    private static long left(@Nullable Duration limit, long sinceNanos) {
        return limit == null ? Long.MAX_VALUE : limit.toNanos() - sinceNanos;
    }
}
