package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.raft.RaftHost;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs tasks repeatedly until the agent stops. A task may block, and its runs never overlap.
 *
 * <p>Waking a thread costs more than most runs, so the tasks of a tick share one. A task that blocks delays the others
 * by at most one tick, and has its own thread the next time.
 */
final class PeriodicTasks {
    private static final long TICK_MILLIS = 250;
    private static final long SLOW_NANOS = 20_000_000;

    /** One run of a task. */
    interface Task {
        void run() throws IOException;
    }

    private record Run(long tick, boolean slow, Runnable task) {}

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("ledger-clock").daemon().factory());
    // Platform threads: hashing and snapshots would tie up the virtual threads' carriers, which serve the agent's API.
    private final ExecutorService workers = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("ledger-", 0).daemon().factory());
    private final List<Run> scheduled = new ArrayList<>();
    private final Queue<Runnable> due = new ConcurrentLinkedQueue<>();
    private final TroubleRegistry troubles;
    private long ticks;

    PeriodicTasks(TroubleRegistry troubles) {
        this.troubles = troubles;
        var _ = clock.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Runs a task now, and then at each multiple of a period of whole ticks. A failure raises a trouble until a run
     * succeeds, and delays the next run by a second.
     */
    void repeat(String name, int shard, LedgerTrouble.Cause cause, long periodMillis, Task task) {
        workers.execute(new Runnable() {
            @Override
            public void run() {
                long began = System.nanoTime();
                long delayMillis = 1000;
                try {
                    task.run();
                    troubles.clear(name, shard);
                    delayMillis = 0;
                } catch (IOException | RuntimeException e) {
                    if (!clock.isShutdown()) {
                        troubles.raise(name, shard, cause, name + " failed: " + RaftHost.describe(e));
                    }
                } finally {
                    schedule(this, periodMillis, delayMillis, System.nanoTime() - began > SLOW_NANOS);
                }
            }
        });
    }

    private synchronized void schedule(Runnable task, long periodMillis, long delayMillis, boolean slow) {
        long period = Math.ceilDiv(periodMillis, TICK_MILLIS);
        scheduled.add(new Run((ticks / period + 1) * period + delayMillis / TICK_MILLIS, slow, task));
    }

    synchronized void tick() {
        if (clock.isShutdown()) {
            return;
        }
        drain(workers::execute); // these wait behind a task that blocks
        ticks++;
        for (Run run : scheduled) {
            if (run.tick == ticks && run.slow) {
                workers.execute(run.task);
            } else if (run.tick == ticks) {
                due.add(run.task);
            }
        }
        scheduled.removeIf(run -> run.tick == ticks);
        workers.execute(() -> drain(Runnable::run));
    }

    private void drain(Consumer<Runnable> runner) {
        for (Runnable task = due.poll(); task != null; task = due.poll()) {
            runner.accept(task);
        }
    }

    synchronized void stop() {
        clock.shutdownNow();
        due.clear();
        workers.shutdown();
    }

    /** Waits briefly for running tasks, and then interrupts them. */
    void awaitTermination() throws InterruptedException {
        if (!workers.awaitTermination(2, TimeUnit.SECONDS)) {
            workers.shutdownNow();
        }
    }
}
