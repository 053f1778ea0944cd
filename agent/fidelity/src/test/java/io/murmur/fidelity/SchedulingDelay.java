package io.murmur.fidelity;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Measures how late a thread of this process gets a core. On a busy machine, the times of real agents mean nothing. */
final class Lateness implements AutoCloseable {
    private static final long NAP_NANOS = 5_000_000;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double SHARE = 0.99;

    private final List<Double> millis = new ArrayList<>();
    private volatile boolean over;

    Lateness() {
        Thread.ofPlatform().name("lateness").daemon().start(this::look);
    }

    private void look() {
        while (!over) {
            long due = System.nanoTime() + NAP_NANOS;
            while (System.nanoTime() < due) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            note((System.nanoTime() - due) / NANOS_PER_MILLI);
        }
    }

    private synchronized void note(double late) {
        millis.add(late);
    }

    /** Returns the lateness that 99 % of the looks did not exceed, in milliseconds. */
    synchronized double p99() {
        List<Double> sorted = millis.stream().sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get((int) Math.ceil(SHARE * sorted.size()) - 1);
    }

    @Override
    public void close() {
        over = true;
    }
}
