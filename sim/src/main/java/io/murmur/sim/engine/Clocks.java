package io.murmur.sim.engine;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.agent.Agent;

/** The offset of each agent's wall clock from simulated time. Changes only between intervals. */
final class Clocks {
    /** Empty until datagrams are timestamped. Until then, all clocks show simulated time. */
    private long[] aheadNanos = {};

    /** The time that has passed without rounds. All clocks include it. */
    private long skippedNanos;

    /** Timestamps datagrams from now on, and sets all clocks right. */
    void enable(int capacity) {
        aheadNanos = new long[capacity];
    }

    boolean areEnabled() {
        return aheadNanos.length > 0;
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
        return areEnabled() ? skippedNanos + aheadNanos[agent] : 0;
    }

    /** Returns what an agent stamps on a datagram: its wall-clock time, or {@link Agent#NO_TIMESTAMP}. */
    long timestamp(int agent, long nowNanos) {
        return areEnabled() ? (nowNanos + ahead(agent)) / NANOS_PER_MILLI : Agent.NO_TIMESTAMP;
    }
}
