package io.murmur.sim.engine;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import org.jspecify.annotations.Nullable;

/**
 * Brings the next few agents into the processor's cache. An agent at work waits for each of its parts in turn. In a short loop
 * over many agents the processor waits for all of them at once. Nothing here changes the course of a run.
 */
final class Prefetcher {
    /** So many agents and their datagrams fit the first cache. */
    static final int BATCH = 32;

    /** The peers of a usual round. */
    private static final int DRAWS = 3;
    /** A roster up to this size stays in the caches. */
    private static final int CACHED_MEMBERS_MAX = 10_000;

    private final Agent[] agents = new Agent[BATCH];
    private final long[] draws = new long[BATCH * DRAWS];
    private final @Nullable Member[] peers = new Member[BATCH * DRAWS];
    private int size;

    @SuppressWarnings("UnusedVariable") // the compiler would drop reads whose results go nowhere
    private long kept;

    /** Fetches the agents from one place to before another that have datagrams, and these datagrams. */
    void receivers(Shard shard, ShardInbox inbox, int from, int to) {
        size = 0;
        for (int place = from; place < to; place++) {
            if (inbox.first(place) < inbox.first(place + 1)) {
                add(shard.agent(place));
            }
        }
        kept += inbox.prefetch(inbox.first(from), inbox.first(to)) + parts();
    }

    /** Fetches the agents from one place to before another that have timers, and the peers that they will draw. */
    void due(Shard shard, Agenda agenda, int from, int to) {
        size = 0;
        for (int place = from; place < to; place++) {
            if (agenda.first(place) < agenda.first(place + 1)) {
                add(shard.agent(place));
            }
        }
        kept += parts();
        if (size > 0 && agents[0].roster().size() > CACHED_MEMBERS_MAX) {
            kept += peers(agents[0].roster());
        }
    }

    private void add(@Nullable Agent agent) {
        if (agent != null) {
            agents[size++] = agent;
        }
    }

    /** Each loop follows one reference further than the one before, so that no read waits for another. */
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

    /** Neighbours nearly always share a roster of this size. */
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
