package io.murmur.sim.decide;

import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** Virtual time, and what is to happen in it. What is due at the same time happens in the order in which it was planned. */
final class Timeline {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long nowNanos;
    private long planned;

    private record Event(long nanos, long number, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(nanos, other.nanos);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    long nowNanos() {
        return nowNanos;
    }

    /** Has something happen after a time. */
    void after(long delayNanos, Runnable action) {
        events.add(new Event(nowNanos + delayNanos, planned++, action));
    }

    /** Makes an attempt now, and again after each interval until it returns true. */
    void retry(long intervalNanos, BooleanSupplier attempt) {
        if (!attempt.getAsBoolean()) {
            after(intervalNanos, () -> retry(intervalNanos, attempt));
        }
    }

    /** Lets time pass until a condition holds, or until the end. */
    void run(BooleanSupplier isDone, long endNanos) {
        while (!isDone.getAsBoolean()) {
            Event next = events.poll();
            if (next == null || next.nanos() > endNanos) {
                nowNanos = endNanos;
                return;
            }
            nowNanos = next.nanos();
            next.action().run();
        }
    }
}
