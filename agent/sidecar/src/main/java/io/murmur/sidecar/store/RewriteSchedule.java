package io.murmur.sidecar.store;

import java.time.Duration;

/** Says when the store's file is rewritten, so that deleted values leave it in time. Belongs to the thread that saves. */
final class RewriteSchedule {
    private static final long RETRY_NANOS_MAX = 60_000_000_000L;

    private final Duration period;
    private long nextAttemptNanos = System.nanoTime();

    /** Half of the time is left for the deletion to be saved, for long values to be swept, and for retries. */
    RewriteSchedule(Duration eraseAfter) {
        period = eraseAfter.dividedBy(2);
    }

    /** Returns whether to try now. A file from the future counts by its distance too, because the clock may have been wrong. */
    boolean begin(long createdMillis) {
        boolean due = Math.abs(System.currentTimeMillis() - createdMillis) >= period.toMillis()
                && System.nanoTime() - nextAttemptNanos >= 0;
        if (due) {
            nextAttemptNanos = System.nanoTime() + Math.min(period.toNanos(), RETRY_NANOS_MAX);
        }
        return due;
    }
}
