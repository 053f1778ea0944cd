package io.murmur.sim.recording;

import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * A histogram of the times at which agents apply an update during one round. At the end of the round it becomes the
 * next segment of the update's curve, so memory use is independent of the swarm's size.
 */
final class Arrivals {
    private final long roundNanos;
    private final long stepNanos;
    private final AtomicIntegerArray counts;
    private long holders = 1;
    private boolean started;

    /** Receives the points of the curve. */
    @FunctionalInterface
    interface Points {
        void add(long nanos, long holders);
    }

    /**
     * Creates the histogram of an update that only its writer has.
     *
     * @param stepNanos the minimum time between two points of the curve
     */
    Arrivals(long roundNanos, long stepNanos) {
        this.roundNanos = roundNanos;
        this.stepNanos = stepNanos;
        counts = new AtomicIntegerArray((int) (roundNanos / stepNanos) + 2);
    }

    /** Counts an agent that applied the update {@code nanos} after the start of the round. */
    void add(long nanos) {
        counts.incrementAndGet(Math.clamp((nanos + stepNanos - 1) / stepNanos, 0, counts.length() - 1));
    }

    /**
     * Emits the points of the finished round. Agents that stopped are subtracted at its start; agents that have a newer
     * value of the key are added at its end.
     *
     * @param startNanos the start of the round
     * @param now the number of live agents that have the update at its end
     */
    void finishRound(long startNanos, long now, Points points) {
        long before = Math.min(holders, now - arrived());
        if (!started || before != holders) {
            points.add(startNanos, before);
        }
        started = true;
        holders = before;
        for (int step = 0; step < counts.length(); step++) {
            int count = counts.get(step);
            if (count > 0) {
                counts.set(step, 0);
                holders += count;
                points.add(startNanos + step * stepNanos, holders);
            }
        }
        if (holders != now) {
            holders = now;
            points.add(startNanos + roundNanos, now);
        }
    }

    private long arrived() {
        long sum = 0;
        for (int step = 0; step < counts.length(); step++) {
            sum += counts.get(step);
        }
        return sum;
    }
}
