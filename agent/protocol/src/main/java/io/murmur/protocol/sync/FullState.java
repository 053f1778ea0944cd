package io.murmur.protocol.sync;

import io.murmur.protocol.state.State;

/**
 * Records that the state rejected a peer's entry for lack of capacity. The state counts as full until it shrinks or a
 * timeout elapses. A full agent requests no new keys, and takes part in no ordinary repair, because peers would
 * keep resending entries that it cannot store.
 *
 * @param fill the fraction of its limits that the state took at the rejection
 * @param sinceNanos the time of the rejection
 */
record FullState(double fill, long sinceNanos) {
    /** The state stops counting as full once it has shrunk by 1/{@value}. */
    private static final int SHRINK_DIVISOR = 16;

    /** The timeout, in maximum quiet intervals. The agent then retries, because a smaller entry may fit. */
    private static final int TIMEOUT_INTERVALS = 8;

    static FullState of(State state, long nowNanos) {
        return new FullState(state.fill(), nowNanos);
    }

    boolean stillFull(State state, long nowNanos, Synchronisation.Timing timing) {
        return state.fill() >= fill - fill / SHRINK_DIVISOR
                && nowNanos - sinceNanos < TIMEOUT_INTERVALS * timing.quietIntervalNanosMax();
    }
}
