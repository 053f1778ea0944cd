package io.murmur.fidelity;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures how long a thread of this process waits for a core. Timings of real agents are meaningless on a busy
 * machine.
 */
final class SchedulingDelay implements AutoCloseable {
    private static final long INTERVAL_NANOS = 5_000_000;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double QUANTILE = 0.99;

    private final List<Double> millis = new ArrayList<>();
    private volatile boolean closed;

    SchedulingDelay() {
        Thread.ofPlatform().name("lateness").daemon().start(this::sample);
    }

    private void sample() {
        while (!closed) {
            long due = System.nanoTime() + INTERVAL_NANOS;
            while (System.nanoTime() < due) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            record((System.nanoTime() - due) / NANOS_PER_MILLI);
        }
    }

    private synchronized void record(double late) {
        millis.add(late);
    }

    /** Returns the 99th percentile, in milliseconds. */
    synchronized double p99() {
        List<Double> sorted = millis.stream().sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get((int) Math.ceil(QUANTILE * sorted.size()) - 1);
    }

    @Override
    public void close() {
        closed = true;
    }
}
