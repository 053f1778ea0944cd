package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.raft.RaftHost;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs tasks repeatedly until the agent stops. A task may block, and its runs never overlap. */
final class PeriodicTasks {

    /** One run of a task. */
    interface Task {
        void run() throws IOException;
    }

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("ledger-clock").daemon().factory());

    // Platform threads: hashing and snapshots would tie up the virtual threads' carriers, which serve the agent's API.
    private final ExecutorService workers = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("ledger-", 0).daemon().factory());

    private final TroubleRegistry troubles;

    PeriodicTasks(TroubleRegistry troubles) {
        this.troubles = troubles;
    }

    /** Schedules a task. A failure raises a trouble until a run succeeds, and delays the next run by a second. */
    void repeat(String name, int shard, LedgerTrouble.Cause cause, long pauseMillis, Task task) {
        after(0, new Runnable() {
            @Override
            public void run() {
                long pause = pauseMillis + 1000;
                try {
                    task.run();
                    troubles.clear(name, shard);
                    pause = pauseMillis;
                } catch (IOException | RuntimeException e) {
                    if (!clock.isShutdown()) {
                        troubles.raise(name, shard, cause, name + " failed: " + RaftHost.describe(e));
                    }
                } finally {
                    after(pause, this);
                }
            }
        });
    }

    private synchronized void after(long millis, Runnable task) {
        if (!clock.isShutdown()) {
            var _ = clock.schedule(() -> workers.execute(task), millis, TimeUnit.MILLISECONDS);
        }
    }

    synchronized void stop() {
        clock.shutdownNow();
        workers.shutdown();
    }

    /** Waits briefly for running tasks, and then interrupts them. */
    void awaitTermination() throws InterruptedException {
        if (!workers.awaitTermination(2, TimeUnit.SECONDS)) {
            workers.shutdownNow();
        }
    }
}
