package io.murmur.sim.engine;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import org.jspecify.annotations.Nullable;

/**
 * Loads the next few agents into the CPU cache. Running an agent takes its cache misses one after another; a tight loop
 * over many agents overlaps them. Prefetching does not affect results.
 */
final class Prefetcher {
    /** The number of inputs whose agents and datagrams fit in the L1 cache. */
    private static final int BATCH = 48;

    /** The number of peers in a typical round. */
    private static final int DRAWS = 3;
    /** A roster up to this size stays cached. */
    private static final int CACHED_MEMBERS_MAX = 10_000;

    private final Agent[] agents = new Agent[BATCH];
    private final long[] draws = new long[BATCH * DRAWS];
    private final @Nullable Member[] peers = new Member[BATCH * DRAWS];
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
        blackhole += inbox.prefetch(from, to) + parts();
        return to;
    }

    /**
     * Prefetches the agents of the next timers, and the peers that they will select. Returns the index of the first
     * timer that it left out.
     */
    int due(Shard shard, DueTimers agenda, int from) {
        int to = Math.min(agenda.size(), from + BATCH);
        size = 0;
        for (int i = from; i < to; i++) {
            add(shard.agent(agenda.local(i)));
        }
        blackhole += parts();
        if (size > 0 && agents[0].roster().size() > CACHED_MEMBERS_MAX) {
            blackhole += peers(agents[0].roster());
        }
        return to;
    }

    @SuppressWarnings("ReferenceEquality")
    private void add(@Nullable Agent agent) {
        if (agent != null) {
            agents[size] = agent;
            size += size > 0 && agents[size - 1] == agent ? 0 : 1;
        }
    }

    /** Each loop follows one more reference than the previous one, so that no read depends on another. */
    private long parts() {
        long sum = 0;
        for (int i = 0; i < size; i++) {
            sum += agents[i].id();
        }
        for (int i = 0; i < size; i++) {
            sum += agents[i].prefetch();
        }
        return sum;
    }

    /** Takes one roster for the batch, since adjacent agents nearly always share a roster this large. */
    private long peers(Roster roster) {
        int count = size * DRAWS;
        for (int i = 0; i < count; i++) {
            draws[i] = agents[i / DRAWS].nextDraw(i % DRAWS);
        }
        for (int i = 0; i < count; i++) {
            peers[i] = roster.draw(draws[i]);
        }
        long sum = 0;
        for (int i = 0; i < count; i++) {
            Member peer = peers[i];
            sum += peer == null ? 0 : peer.id() + peer.address().low();
        }
        return sum;
    }
}
