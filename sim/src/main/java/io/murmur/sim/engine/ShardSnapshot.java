package io.murmur.sim.engine;

import io.murmur.sim.network.PairKeys;
import org.jspecify.annotations.Nullable;

/** A shard's state between intervals, without its agents. */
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
        @Nullable ShardPaths paths,
        @Nullable Machines machines,
        @Nullable Uplinks uplinks,
        ContentStores contents) {}
