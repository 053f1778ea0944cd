package io.murmur.sim.engine;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Lookahead;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads the next few agents into the CPU cache. Running an agent takes its cache misses one after another; a tight loop
 * over many agents overlaps them. Prefetching does not affect results.
 */
final class Prefetcher {
    /** The number of inputs whose agents and datagrams fit in the L1 cache. */
    private static final int BATCH = 48;

    /** The number of peers that a batch of typical rounds contacts, and some more. */
    private static final int PEERS_MAX = 4 * BATCH;
    /** A roster up to this size stays cached. */
    private static final int CACHED_MEMBERS_MAX = 10_000;

    private final Agent[] agents = new Agent[BATCH];
    private final int[] slots = new int[PEERS_MAX];
    private final IntConsumer addSlot = this::addSlot;
    private final long[] senders = new long[BATCH];
    private final @Nullable Member[] peers = new Member[PEERS_MAX];
    private int size;
    private int slotCount;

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
        if (hasLargeRoster()) {
            blackhole += probers(inbox, from, to, agents[0].roster());
        }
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
        if (hasLargeRoster()) {
            blackhole += contacts(shard, agenda, from, to, agents[0].roster());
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
            sum += Lookahead.touch(agents[i]);
        }
        return sum;
    }

    /** Checks only the first agent, since adjacent agents nearly always share a roster this large. */
    private boolean hasLargeRoster() {
        return size > 0 && agents[0].roster().size() > CACHED_MEMBERS_MAX;
    }

    /** Touches the members that a range of timers will contact. */
    private long contacts(Shard shard, DueTimers agenda, int from, int to, Roster roster) {
        slotCount = 0;
        int drawn = 0;
        for (int i = from; i < to; i++) {
            Agent agent = shard.agent(agenda.local(i));
            drawn = i > from && agenda.local(i) == agenda.local(i - 1) ? drawn : 0;
            if (agent != null) {
                drawn = Lookahead.peers(agent, agenda.token(i), drawn, addSlot);
            }
        }
        for (int i = 0; i < slotCount; i++) {
            peers[i] = slots[i] < roster.slots() ? roster.at(slots[i]) : null;
        }
        return peers(slotCount);
    }

    private void addSlot(int slot) {
        if (slotCount < PEERS_MAX) {
            slots[slotCount++] = slot;
        }
    }

    /** Touches the members that sent the pings in a range of datagrams, because a receiver checks their addresses. */
    private long probers(ShardInbox inbox, int from, int to, Roster roster) {
        int count = 0;
        for (int i = from; i < to; i++) {
            senders[count] = inbox.pinger(i);
            count += senders[count] == 0 ? 0 : 1;
        }
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += roster.prefetch(senders[i]);
        }
        for (int i = 0; i < count; i++) {
            peers[i] = roster.find(senders[i]);
        }
        return sum + peers(count);
    }

    private long peers(int count) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            Member peer = peers[i];
            sum += peer == null ? 0 : peer.id() + peer.address().low();
        }
        return sum;
    }
}
