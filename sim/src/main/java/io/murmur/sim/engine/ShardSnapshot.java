package io.murmur.sim.engine;

import io.murmur.sim.network.PairKeys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A shard's state between intervals, without its agents.
 *
 * @param inFlight the datagrams in flight from its agents
 */
@SuppressWarnings("ArrayRecordComponent") // serialised as they are and never compared
record ShardSnapshot(
        byte[] generations,
        boolean[] running,
        int[] sent,
        int[] payloads,
        int[] bytesSent,
        ShardCounters counters,
        TimingWheel timers,
        @Nullable PausedAgents paused,
        @Nullable Interceptor @Nullable [] interceptors,
        @Nullable PairKeys pairs,
        List<QueueContents> inFlight) {
    /**
     * The contents of a datagram queue.
     *
     * @param target the receiving shard
     * @param position the write offset in the last chunk
     */
    record QueueContents(int slot, int target, List<byte[]> chunks, int position) {}
}
