package io.murmur.protocol.sync;

import static io.murmur.protocol.sync.Evidence.SECOND;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;

/**
 * A swarm-scoped entry that an agent in a tree has refused. The whole group may lack it, so a match with a member does
 * not show that it has arrived.
 *
 * @param watermark the agent's watermark at the refusal
 * @param refusedNanos the time of the refusal
 */
record RefusedEntry(Hash key, long version, long watermark, long refusedNanos) {
    /**
     * The wait for the entry ends after this long, because its last holder may have died. Another group that had it
     * would have sent it again by then.
     */
    private static final long TIMEOUT_NANOS = 300 * SECOND;

    boolean isResolved(State state, long nowNanos) {
        Entry held = state.get(key);
        return (held != null && held.version() >= version)
                || (state.watermark() > watermark && state.watermark() >= version)
                || nowNanos - refusedNanos >= TIMEOUT_NANOS;
    }
}
