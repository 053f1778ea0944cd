package io.murmur.protocol.gossip;

import io.murmur.protocol.state.State;

/**
 * Records that the state rejected a peer's entry for lack of capacity. The state counts as full until it shrinks or a
 * timeout elapses. A full agent neither requests new keys nor compares tries, because peers would keep resending
 * entries that it cannot store.
 *
 * @param bytes the size of the state at the rejection
 * @param sinceNanos the time of the rejection
 */
record FullState(long bytes, long sinceNanos) {
    /** The state stops counting as full once it has shrunk by 1/{@value}. */
    private static final int SHRINK_DIVISOR = 16;

    /** The timeout, in maximum quiet intervals. The agent then retries, because a smaller entry may fit. */
    private static final int TIMEOUT_INTERVALS = 8;

    boolean stillFull(State state, long nowNanos, GossipSettings settings) {
        return state.bytes() >= bytes - bytes / SHRINK_DIVISOR
                && nowNanos - sinceNanos < TIMEOUT_INTERVALS * settings.quietIntervalNanosMax();
    }
}
