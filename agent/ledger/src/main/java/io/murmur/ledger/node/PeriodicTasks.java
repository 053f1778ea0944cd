package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.raft.RaftHost;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Work that is repeated until the agent stops. A chore may block, and never runs beside itself. */
final class PeriodicTasks {

    /** One round of a chore. */
    interface Chore {
        void run() throws IOException;
    }

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("ledger-clock").daemon().factory());

    // Hashing and snapshots would occupy the carriers of virtual threads, which serve the agent's API.
    private final ExecutorService workers = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("ledger-", 0).daemon().factory());

    private final TroubleBoard troubles;

    PeriodicTasks(TroubleBoard troubles) {
        this.troubles = troubles;
    }

    /** Repeats a chore. A failure is a trouble until the next round succeeds, and that round waits a second more. */
    void repeat(String name, int shard, LedgerTrouble.Cause cause, long pauseMillis, Chore chore) {
        after(0, new Runnable() {
            @Override
            public void run() {
                long pause = pauseMillis + 1000;
                try {
                    chore.run();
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

    /** Waits a moment for the rounds that still run, and then interrupts them. */
    void awaitEnd() throws InterruptedException {
        if (!workers.awaitTermination(2, TimeUnit.SECONDS)) {
            workers.shutdownNow();
        }
    }
}
