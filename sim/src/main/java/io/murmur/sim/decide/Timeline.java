package io.murmur.sim.decide;

import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** An event queue in virtual time. Events with the same time run in the order in which they were scheduled. */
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

    /** Schedules an action after a delay. */
    void after(long delayNanos, Runnable action) {
        events.add(new Event(nowNanos + delayNanos, planned++, action));
    }

    /** Makes an attempt now, and again after each interval until it returns true. */
    void retry(long intervalNanos, BooleanSupplier attempt) {
        if (!attempt.getAsBoolean()) {
            after(intervalNanos, () -> retry(intervalNanos, attempt));
        }
    }

    /** Runs events until a condition is true or the end time is reached. */
    void run(BooleanSupplier isDone, long endNanos) {
        while (!isDone.getAsBoolean()) {
            Event next = events.peek();
            if (next == null || next.nanos() > endNanos) {
                nowNanos = endNanos;
                return;
            }
            nowNanos = next.nanos();
            events.remove().action().run();
        }
    }
}
