package io.murmur.sim.engine;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

/** The offset of each agent's wall clock from simulated time. Changes only between intervals. */
final class Clocks {
    private final long[] aheadNanos;

    /** The time that has passed without rounds. All clocks include it. */
    private long skippedNanos;

    Clocks(int capacity) {
        aheadNanos = new long[capacity];
    }

    void set(int agent, long ahead) {
        aheadNanos[agent] = ahead;
    }

    void skip(long nanos) {
        skippedNanos += nanos;
    }

    long skippedNanos() {
        return skippedNanos;
    }

    long ahead(int agent) {
        return skippedNanos + aheadNanos[agent];
    }

    /** Returns an agent's wall-clock time. */
    long millis(int agent, long nowNanos) {
        return (nowNanos + ahead(agent)) / NANOS_PER_MILLI;
    }
}
