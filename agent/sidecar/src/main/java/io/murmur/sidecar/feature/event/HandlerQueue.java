package io.murmur.sidecar.feature.event;

import io.murmur.config.HandlerSpec;
import io.murmur.telemetry.FeatureSignals;
import io.murmur.telemetry.FeatureSignals.HandlerRun;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs handler commands one at a time, in order. The queue is bounded and drops the overflow. Its thread exits when
 * idle.
 */
final class HandlerQueue implements AutoCloseable {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.event.HandlerQueue");

    static final int CAPACITY = 64;

    private static final int IDLE_SECONDS = 5;

    private final ThreadPoolExecutor executor;
    private final HandlerRuns runs;
    private boolean full;

    HandlerQueue(HandlerRuns runs) {
        this.runs = runs;

        this.executor = new ThreadPoolExecutor(
                1,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(CAPACITY),
                Thread.ofPlatform().name("murmur-handler").daemon().factory());
        executor.allowCoreThreadTimeOut(true);
    }

    /**
     * Queues a run.
     *
     * @param onSuccess receives the command's standard output if it exits with 0
     */
    void add(HandlerSpec handler, Occurrence occurrence, FeatureSignals signals, Consumer<byte[]> onSuccess) {
        try {
            executor.execute(() -> run(handler, occurrence, signals, onSuccess));
        } catch (RejectedExecutionException e) {
            runs.record(handler, signals, HandlerRun.QUEUE_FULL, System.nanoTime());
            warnOfDrop(handler);
        }
    }

    private synchronized void warnOfDrop(HandlerSpec handler) {
        if (!full) {
            full = true;
            LOG.log(
                    Level.WARNING,
                    "{0}: {1} runs are already queued; dropping further ones",
                    HandlerRuns.title(handler),
                    CAPACITY);
        }
    }

    private synchronized void resetIfDrained() {
        full = full && !executor.getQueue().isEmpty();
    }

    private void run(HandlerSpec handler, Occurrence occurrence, FeatureSignals signals, Consumer<byte[]> onSuccess) {
        resetIfDrained();
        if (System.currentTimeMillis() > occurrence.expiryMillis()) {
            runs.record(handler, signals, HandlerRun.EXPIRED, System.nanoTime());
            LOG.log(
                    Level.INFO,
                    "{0} was not run: the query had ended, or the clocks differ",
                    HandlerRuns.title(handler));
            return;
        }
        CommandRun.Result result = runs.run(handler, occurrence, signals, 0, "");
        if (result != null) {
            onSuccess.accept(result.output().toArray());
        }
    }

    /** Kills the running command and discards the queue. */
    @Override
    public void close() {
        executor.shutdownNow();
    }
}
