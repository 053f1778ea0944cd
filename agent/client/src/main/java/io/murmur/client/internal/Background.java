package io.murmur.client.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The client's own threads. They are platform threads, because an application that computes can occupy all carriers of
 * virtual threads and the whole common pool, neither of which is preempted.
 */
public final class Background {
    /** Starts each task at once. Its threads are daemons, and end after a minute without a task. */
    public static final ExecutorService THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("murmur-client-", 0).factory());

    private Background() {}

    /** Runs a task after a delay, during which it takes no thread. */
    public static void after(long nanos, Runnable task) {
        CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, THREADS).execute(task);
    }
}
