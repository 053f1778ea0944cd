package io.murmur.sidecar.event;

import io.murmur.config.HandlerSpec;
import io.murmur.schema.MurmurAttributes.HandlerOutcome;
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

    /** @param onSuccess receives the command's standard output if it exits with 0 */
    void add(HandlerSpec handler, Occurrence occurrence, Consumer<byte[]> onSuccess) {
        try {
            executor.execute(() -> run(handler, occurrence, onSuccess));
        } catch (RejectedExecutionException e) {
            drop(handler);
        }
    }

    private synchronized void drop(HandlerSpec handler) {
        runs.add(HandlerOutcome.DROPPED);
        if (!full) {
            full = true;
            LOG.log(Level.WARNING, "{0}: {1} runs are already queued; dropping further ones", title(handler), CAPACITY);
        }
    }

    private synchronized void resetIfDrained() {
        full = full && !executor.getQueue().isEmpty();
    }

    private void run(HandlerSpec handler, Occurrence occurrence, Consumer<byte[]> onSuccess) {
        resetIfDrained();
        if (System.currentTimeMillis() > occurrence.expiryMillis()) {
            runs.add(HandlerOutcome.DROPPED);
            LOG.log(Level.INFO, "{0} was not run: the query had ended, or the clocks differ", title(handler));
            return;
        }
        try {
            CommandRun.Result result = CommandRun.of(handler, occurrence);
            if (result.code() == 0) {
                runs.add(HandlerOutcome.SUCCEEDED);
                LOG.log(Level.DEBUG, "{0} exited with 0{1}", title(handler), outputSuffix(result));
                onSuccess.accept(result.output().toArray());
            } else {
                runs.add(HandlerOutcome.FAILED);
                String end = result.timedOut() ? "timed out after " + handler.within() : "exited with " + result.code();
                LOG.log(Level.WARNING, "{0} {1}{2}", title(handler), end, outputSuffix(result));
            }
        } catch (IOException e) {
            runs.add(HandlerOutcome.FAILED);
            LOG.log(Level.WARNING, "{0} failed to start: {1}", title(handler), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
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
