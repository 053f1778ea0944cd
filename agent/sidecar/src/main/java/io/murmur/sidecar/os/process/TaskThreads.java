package io.murmur.sidecar.os.process;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Creates the threads of an agent's blocking work. They are virtual, unless the JVM is an application's: virtual threads
 * are not preempted, so an application that computes on them would stop the agent's renewals, checks and saves.
 */
public final class TaskThreads {
    private static volatile boolean isGuest;

    private TaskThreads() {}

    /** Makes all further threads platform threads. */
    public static void shareJvmWithApplication() {
        isGuest = true;
    }

    /** Returns a factory of daemon threads with this name. */
    public static ThreadFactory named(String name) {
        return (isGuest ? Thread.ofPlatform().daemon() : Thread.ofVirtual())
                .name(name)
                .factory();
    }

    /** Runs a task on a new thread. */
    public static void start(Runnable task) {
        named("murmur-task").newThread(task).start();
    }

    /** Shuts an executor down, and waits a limited time for its tasks. An interrupt ends the wait, and stays set. */
    public static void shutDown(ExecutorService executor, long seconds) {
        executor.shutdown();
        try {
            var _ = executor.awaitTermination(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
