package io.murmur.sidecar.feature.log;

import java.io.PrintWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Writes the log on its own thread, so that a pipe that nobody reads cannot block the agent. Not thread-safe. */
final class LogWriter {
    static final int QUEUED_MAX = 1_000;

    private static final long TIMEOUT_SECONDS = 3;

    private final PrintWriter out;
    private final ThreadPoolExecutor thread = (ThreadPoolExecutor) Executors.newFixedThreadPool(
            1, Thread.ofPlatform().daemon().name("murmur-log-writer").factory());
    private Future<?> awaited = CompletableFuture.completedFuture(null);

    LogWriter(PrintWriter out) {
        this.out = out;
    }

    /** Waits for the write, since the process may exit next, unless another is overdue. Returns false if it is dropped. */
    boolean write(String text) {
        if (thread.isShutdown() || thread.getQueue().size() >= QUEUED_MAX) {
            return false;
        }
        Future<?> written = thread.submit(() -> out.append(text).flush());
        if (awaited.isDone()) {
            awaited = written;
            await();
        }
        return true;
    }

    private void await() {
        try {
            awaited.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException _) {
            // there is no other place to report it
        } catch (InterruptedException _) {
            await(); // a stopping agent interrupts the thread that logs its last lines
            Thread.currentThread().interrupt();
        }
    }

    void close() {
        thread.shutdown();
    }
}
