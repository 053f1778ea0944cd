package io.murmur.sidecar.host.node;

import io.murmur.sidecar.host.store.Store;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs a save in every interval from a change until the store is at rest. An idle agent therefore has no timer for its
 * store. Thread-safe.
 */
final class SaveSchedule {
    private final Store store;
    private final ScheduledExecutorService thread;
    private final long intervalNanos;
    private final Runnable save;
    private final long startNanos = System.nanoTime();

    private volatile boolean changed;
    // guarded by this
    private boolean scheduled;

    SaveSchedule(Store store, ScheduledExecutorService thread, long intervalNanos, Runnable save) {
        this.store = store;
        this.thread = thread;
        this.intervalNanos = intervalNanos;
        this.save = save;
    }

    /** Ensures that a save starts within one interval. */
    void onChange() {
        if (!changed) {
            changed = true;
            schedule();
        }
    }

    private synchronized void schedule() {
        if (scheduled) {
            return;
        }
        scheduled = true;
        long delay = intervalNanos - (System.nanoTime() - startNanos) % intervalNanos;
        try {
            var _ = thread.schedule(this::run, delay, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException stopped) {
            // the store saves once more as it closes
        }
    }

    private void run() {
        synchronized (this) {
            scheduled = false;
        }
        if (changed || !store.isAtRest()) {
            changed = false;
            schedule();
            save.run();
        }
    }
}
