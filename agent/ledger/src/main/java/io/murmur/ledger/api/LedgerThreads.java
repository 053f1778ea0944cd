package io.murmur.ledger.api;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;

/**
 * The threads of the ledger's blocking work. They are platform threads like those of Ratis, because an application
 * that embeds the agent may occupy all carriers of virtual threads.
 */
public final class LedgerThreads {
    private static final ThreadFactory FACTORY =
            Thread.ofPlatform().daemon().name("murmur-ledger-worker").factory();

    /** Starts each task at once. A thread ends after a minute without one. */
    public static final Executor POOL = Executors.newCachedThreadPool(FACTORY);

    private LedgerThreads() {}

    /** Returns an executor whose {@code close} waits for its tasks. */
    public static ExecutorService scope() {
        return Executors.newThreadPerTaskExecutor(FACTORY);
    }
}
