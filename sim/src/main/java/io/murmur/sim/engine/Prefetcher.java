package io.murmur.sim.engine;

import io.murmur.protocol.agent.Agent;
import org.jspecify.annotations.Nullable;

/**
 * Loads the next few agents into the CPU cache. Running an agent takes its cache misses one after another; a tight loop
 * over many agents overlaps them. Prefetching does not affect results.
 */
final class Prefetcher {
    /** The number of inputs whose agents and datagrams fit in the L1 cache. */
    private static final int BATCH = 48;

    private final Agent[] agents = new Agent[BATCH];
    private int size;

    @SuppressWarnings("UnusedVariable") // stops the JIT from eliminating the reads
    private long blackhole;

    /** Prefetches the next datagrams and their receivers. Returns the index of the first datagram that it left out. */
    int receivers(Shard shard, ShardInbox inbox, int from) {
        int to = Math.min(inbox.size(), from + BATCH);
        size = 0;
        for (int i = from; i < to; i++) {
            add(shard.agent(inbox.receiver(i)));
        }
        blackhole += inbox.prefetch(from, to) + touchAgents();
        return to;
    }

    /** Prefetches the agents of the next timers. Returns the index of the first timer that it left out. */
    int due(Shard shard, DueTimers agenda, int from) {
        int to = Math.min(agenda.size(), from + BATCH);
        size = 0;
        for (int i = from; i < to; i++) {
            add(shard.agent(agenda.local(i)));
        }
        blackhole += touchAgents();
        return to;
    }

    @SuppressWarnings("ReferenceEquality")
    private void add(@Nullable Agent agent) {
        if (agent != null) {
            agents[size] = agent;
            size += size > 0 && agents[size - 1] == agent ? 0 : 1;
        }
    }

    /** Reads through the objects that nearly every input needs. */
    private long touchAgents() {
        long sum = 0;
        for (int i = 0; i < size; i++) {
            sum += agents[i].id() + agents[i].state().watermark();
        }
        for (int i = 0; i < size; i++) {
            sum += agents[i].sync().heardVersion();
        }
        return sum;
    }
}
