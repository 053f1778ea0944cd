package io.murmur.sidecar.feature.team;

import io.murmur.sidecar.api.http.ApiException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Runs a task once for all the threads that were waiting when it started. Thread-safe. */
final class SharedRun<T> {
    /** Fair, so that those whom a run has served leave before the next one starts. */
    private final Lock lock = new ReentrantLock(true);

    private final Task<T> task;
    private volatile long started;
    private Task<T> outcome;

    @FunctionalInterface
    interface Task<T> {
        T run() throws ApiException;
    }

    SharedRun(Task<T> task) {
        this.task = task;
        this.outcome = task;
    }

    /** Returns the result of a run that has started after this call. */
    T get() throws ApiException {
        long before = started;
        lock.lock();
        try {
            if (started == before) {
                started = before + 1;
                outcome = task; // after an unexpected failure, the others try for themselves
                outcome = attempt();
            }
            return outcome.run();
        } finally {
            lock.unlock();
        }
    }

    private Task<T> attempt() {
        try {
            T result = task.run();
            return () -> result;
        } catch (ApiException e) {
            return () -> {
                throw e;
            };
        }
    }
}
