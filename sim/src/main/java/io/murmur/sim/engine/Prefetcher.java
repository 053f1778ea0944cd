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
    /** The number of agents that fit in the L1 cache with their datagrams. */
    static final int BATCH = 32;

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

    /** Prefetches the agents in a range that have datagrams, and those datagrams. */
    void receivers(Shard shard, ShardInbox inbox, int from, int to) {
        size = 0;
        for (int local = from; local < to; local++) {
            if (inbox.first(local) < inbox.first(local + 1)) {
                add(shard.agent(local));
            }
        }
        blackhole += inbox.prefetch(inbox.first(from), inbox.first(to)) + parts();
    }

    /** Prefetches the agents in a range that have timers due, and the peers that they will select. */
    void due(Shard shard, DueTimers agenda, int from, int to) {
        size = 0;
        for (int local = from; local < to; local++) {
            if (agenda.first(local) < agenda.first(local + 1)) {
                add(shard.agent(local));
            }
        }
        blackhole += parts();
        if (size > 0 && agents[0].roster().size() > CACHED_MEMBERS_MAX) {
            blackhole += peers(agents[0].roster());
        }
    }

    /** Prefetches the first agents that have datagrams or timers in a step of continuous time. */
    void active(Shard shard, ShardInbox inbox, DueTimers agenda) {
        size = 0;
        for (int i = 0; i < inbox.size() && size < BATCH; i++) {
            add(shard.agent(inbox.receiver(i)));
        }
        for (int i = 0; i < agenda.size() && size < BATCH; i++) {
            add(shard.agent(agenda.local(i)));
        }
        blackhole += size > 1 ? parts() : 0;
    }

    private void add(@Nullable Agent agent) {
        if (agent != null) {
            agents[size++] = agent;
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
