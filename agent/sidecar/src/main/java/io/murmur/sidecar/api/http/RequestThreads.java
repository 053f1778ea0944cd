package io.murmur.sidecar.api.http;

import io.murmur.sidecar.os.process.TaskThreads;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs each request on a worker thread, except health checks, which have their own platform threads. Slow handlers can
 * occupy all carrier threads, and a supervisor treats a late health response as a dead agent.
 */
final class RequestThreads implements AutoCloseable {
    private static final int HEALTH_THREADS = 4;
    private static final int IDLE_SECONDS = 30;

    private final ExecutorService others = Executors.newThreadPerTaskExecutor(TaskThreads.named("murmur-request"));
    private final ExecutorService health = health();
    private final Semaphore unawaited = new Semaphore(256);

    /** Has a party for each pending response, and one for {@link #close}. */
    private final Phaser pending = new Phaser(1);

    private static ExecutorService health() {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                HEALTH_THREADS,
                HEALTH_THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("murmur-health-", 0).factory());
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    void execute(ApiRequest request, Runnable task) {
        (request.path().startsWith(Route.HEALTH) ? health : others).execute(task);
    }

    /** Runs a task that no response waits for. If too many are running, it blocks the caller instead. */
    void executeBounded(Runnable task) {
        if (unawaited.tryAcquire()) {
            others.execute(() -> {
                try {
                    task.run();
                } finally {
                    unawaited.release();
                }
            });
        } else {
            task.run();
        }
    }

    /** Runs a task on an event loop once a response's result is done or has timed out. */
    void await(PendingResponse response, EventExecutor loop, Runnable task) {
        pending.register();
        CompletableFuture<Void> due = new CompletableFuture<>();
        Future<?> timeout = loop.schedule(() -> due.complete(null), response.timeoutSeconds(), TimeUnit.SECONDS);
        var _ = response.awaited().whenComplete((_, _) -> due.complete(null));
        var _ = due.thenRunAsync(
                () -> {
                    timeout.cancel(false);
                    task.run();
                    pending.arriveAndDeregister();
                },
                loop);
    }

    /** Waits briefly for running requests. They are not interrupted, because one may be reading the store. */
    @Override
    public void close() {
        others.shutdown();
        health.shutdown();
        try {
            var _ = others.awaitTermination(1, TimeUnit.SECONDS);
            pending.awaitAdvanceInterruptibly(pending.arriveAndDeregister(), 1, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return; // their connections are closed without a response
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
