package io.murmur.sidecar.host.store;

import io.murmur.disk.Deadlines;
import java.time.Duration;

/**
 * Decides when to rewrite the store's file, so that deleted values are erased in time. Confined to the saver's thread.
 */
final class RewriteSchedule {
    private static final long RETRY_NANOS_MAX = 60_000_000_000L;

    private final Duration period;
    private final Deadlines deadlines;
    private long nextAttemptNanos = System.nanoTime();

    /** Reserves half of {@code eraseAfter} for saving the deletion, sweeping large values, and retries. */
    RewriteSchedule(Duration eraseAfter) {
        period = eraseAfter.dividedBy(2);
        deadlines = new Deadlines(period);
    }

    /** Returns whether to attempt a rewrite now, and if so delays the next attempt. */
    boolean tryStart(long createdMillis) {
        boolean due = deadlines.isDue(createdMillis) && System.nanoTime() - nextAttemptNanos >= 0;
        if (due) {
            nextAttemptNanos = System.nanoTime() + Math.min(period.toNanos(), RETRY_NANOS_MAX);
        }
        return due;
    }
}
