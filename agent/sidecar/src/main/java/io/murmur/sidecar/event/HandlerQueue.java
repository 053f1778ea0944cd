package io.murmur.sidecar.event;

import io.murmur.config.HandlerSpec;
import io.murmur.schema.MurmurAttributes.HandlerOutcome;
import io.murmur.schema.MurmurAttributes.HandlerTrigger;
import io.murmur.telemetry.FeatureSignals;
import io.murmur.telemetry.FeatureSignals.HandlerRun;
import io.murmur.telemetry.metric.OutcomeCounts;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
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
    private static final Logger LOG = System.getLogger(HandlerQueue.class.getName());

    static final int CAPACITY = 64;

    private static final int IDLE_SECONDS = 5;

    private final ThreadPoolExecutor executor;
    private final OutcomeCounts<HandlerOutcome> runs;
    private boolean full;

    HandlerQueue(OutcomeCounts<HandlerOutcome> runs) {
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
            record(handler, signals, HandlerRun.QUEUE_FULL, System.nanoTime());
            warnOfDrop(handler);
        }
    }

    private synchronized void warnOfDrop(HandlerSpec handler) {
        if (!full) {
            full = true;
            LOG.log(Level.WARNING, "{0}: {1} runs are already queued; dropping further ones", title(handler), CAPACITY);
        }
    }

    private synchronized void resetIfDrained() {
        full = full && !executor.getQueue().isEmpty();
    }

    private void run(HandlerSpec handler, Occurrence occurrence, FeatureSignals signals, Consumer<byte[]> onSuccess) {
        resetIfDrained();
        long startNanos = System.nanoTime();
        if (System.currentTimeMillis() > occurrence.expiryMillis()) {
            record(handler, signals, HandlerRun.EXPIRED, startNanos);
            LOG.log(Level.INFO, "{0} was not run: the query had ended, or the clocks differ", title(handler));
            return;
        }
        try {
            CommandRun.Result result = CommandRun.of(handler, occurrence);
            record(
                    handler,
                    signals,
                    result.timedOut() ? HandlerRun.TIMED_OUT : HandlerRun.exited(result.code()),
                    startNanos);
            if (result.code() == 0) {
                LOG.log(Level.DEBUG, "{0} exited with 0{1}", title(handler), outputSuffix(result));
                onSuccess.accept(result.output().toArray());
            } else {
                String end = result.timedOut() ? "timed out after " + handler.within() : "exited with " + result.code();
                LOG.log(Level.WARNING, "{0} {1}{2}", title(handler), end, outputSuffix(result));
            }
        } catch (IOException e) {
            record(handler, signals, HandlerRun.NOT_STARTED, startNanos);
            LOG.log(Level.WARNING, "{0} failed to start: {1}", title(handler), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void record(HandlerSpec handler, FeatureSignals signals, HandlerRun run, long startNanos) {
        runs.add(run.outcome());
        signals.handled(trigger(handler), run, System.nanoTime() - startNanos);
    }

    private static HandlerTrigger trigger(HandlerSpec handler) {
        return switch (handler.on()) {
            case MEMBER_JOINED -> HandlerTrigger.MEMBER_JOINED;
            case MEMBER_RETURNED -> HandlerTrigger.MEMBER_RETURNED;
            case MEMBER_DEAD -> HandlerTrigger.MEMBER_DEAD;
            case MEMBER_LEFT -> HandlerTrigger.MEMBER_LEFT;
            case LEADER_CHANGED -> HandlerTrigger.LEADER_CHANGED;
            case GROUP_LOST -> HandlerTrigger.GROUP_LOST;
            case GROUP_RESOLVED -> HandlerTrigger.GROUP_RESOLVED;
            case TROUBLE -> HandlerTrigger.TROUBLE;
            case TROUBLE_ENDED -> HandlerTrigger.TROUBLE_ENDED;
            case PATTERN -> HandlerTrigger.PATTERN;
            case EVENT -> HandlerTrigger.EVENT;
            case QUERY -> HandlerTrigger.QUERY;
        };
    }

    private static String outputSuffix(CommandRun.Result result) {
        String printed =
                (text(result.output().toArray()) + "\n" + text(result.errors().toArray())).strip();
        return printed.isEmpty() ? "" : ": " + printed.replaceAll("\\s*\\R\\s*", " | ");
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Kills the running command and discards the queue. */
    @Override
    public void close() {
        executor.shutdownNow();
    }

    private static String title(HandlerSpec handler) {
        String name = handler.name().isEmpty() ? "" : " " + handler.name();
        return "the handler on " + handler.on().word() + name + " ("
                + handler.run().getFirst() + ")";
    }
}
