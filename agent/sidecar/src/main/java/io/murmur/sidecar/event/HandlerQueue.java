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
 * Runs a command for one occurrence after another, in their order. A few may wait, and the others are left out. Its
 * thread ends when there is nothing to do.
 */
final class HandlerQueue implements AutoCloseable {
    private static final Logger LOG = System.getLogger(HandlerQueue.class.getName());

    /** The most occurrences that wait for a command. */
    static final int WAITING_MAX = 64;

    private static final int IDLE_SECONDS = 5;

    private final ThreadPoolExecutor thread;
    private final OutcomeCounts<HandlerOutcome> runs;
    private boolean full;

    HandlerQueue(OutcomeCounts<HandlerOutcome> runs) {
        this.runs = runs;

        this.thread = new ThreadPoolExecutor(
                1,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING_MAX),
                Thread.ofPlatform().name("murmur-handler").daemon().factory());
        thread.allowCoreThreadTimeOut(true);
    }

    /** @param answer takes what the command printed, if it ended well */
    void add(HandlerSpec handler, Occurrence occurrence, Consumer<byte[]> answer) {
        try {
            thread.execute(() -> run(handler, occurrence, answer));
        } catch (RejectedExecutionException e) {
            leaveOut(handler);
        }
    }

    private synchronized void leaveOut(HandlerSpec handler) {
        runs.add(HandlerOutcome.DROPPED);
        if (!full) {
            full = true;
            LOG.log(
                    Level.WARNING,
                    "{0}: {1} occurrences wait for it already, and further ones are left out",
                    title(handler),
                    WAITING_MAX);
        }
    }

    private synchronized void room() {
        full = full && !thread.getQueue().isEmpty();
    }

    private void run(HandlerSpec handler, Occurrence occurrence, Consumer<byte[]> answer) {
        room();
        try {
            CommandRun.Result result = CommandRun.of(handler, occurrence);
            if (result.code() == 0) {
                runs.add(HandlerOutcome.SUCCEEDED);
                LOG.log(Level.DEBUG, "{0} ended with 0{1}", title(handler), words(result));
                answer.accept(result.output().toArray());
            } else {
                runs.add(HandlerOutcome.FAILED);
                String end = result.late() ? "took longer than " + handler.within() : "ended with " + result.code();
                LOG.log(Level.WARNING, "{0} {1}{2}", title(handler), end, words(result));
            }
        } catch (IOException e) {
            runs.add(HandlerOutcome.FAILED);
            LOG.log(Level.WARNING, "{0} does not start: {1}", title(handler), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String words(CommandRun.Result result) {
        String said =
                (text(result.output().toArray()) + "\n" + text(result.errors().toArray())).strip();
        return said.isEmpty() ? "" : ": " + said.replaceAll("\\s*\\R\\s*", " | ");
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Stops the command that runs, and forgets what waits. */
    @Override
    public void close() {
        thread.shutdownNow();
    }

    private static String title(HandlerSpec handler) {
        String name = handler.name().isEmpty() ? "" : " " + handler.name();
        return "the handler on " + handler.on().word() + name + " ("
                + handler.run().getFirst() + ")";
    }
}
