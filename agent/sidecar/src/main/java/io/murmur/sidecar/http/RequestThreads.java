package io.murmur.sidecar.http;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs each request on a virtual thread, except health checks, which have their own platform threads. Slow handlers can
 * occupy all carrier threads, and a supervisor treats a late health response as a dead agent.
 */
final class RequestThreads implements AutoCloseable {
    private static final int HEALTH_THREADS = 4;
    private static final int IDLE_SECONDS = 30;

    private final ExecutorService others = Executors.newVirtualThreadPerTaskExecutor();
    private final ExecutorService health = health();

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

    /** Waits briefly for running requests. They are not interrupted, because one may be reading the store. */
    @Override
    public void close() {
        others.shutdown();
        health.shutdown();
        try {
            var _ = others.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
