package io.murmur.hierarchical.tree.spread;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks offers of entries that this agent lacks, because an offer may never be repeated. If an entry has not arrived
 * by the timeout, requests it from the peers that offered it, as the send limit allows. A flood of offers from one
 * peer displaces only its own.
 */
final class PendingOffers {
    private static final int MAX = 512;

    /** In a full table, a peer with fewer offers than this displaces another's. */
    private static final int GUARANTEED = 8;
    /** The peers that are tried first for an entry. They may all withhold it, so any other is tried once, later. */
    private static final int PEERS_FIRST = 3;
    /** The maximum number of requests per peer and entry. */
    private static final int REQUESTS_MAX = 2;

    private final AgentContext local;
    private final long timeoutNanos;
    private final int timer;
    private List<Offer> open = List.of();
    private long turn;
    private long firesNanos;

    /** One peer's offer, and the number of requests sent for it. */
    private record Offer(long key, long version, Address peer, int requests, long dueNanos) {
        Offer requested(long nextNanos) {
            return new Offer(key, version, peer, requests + 1, nextNanos);
        }

        boolean isOf(Message.Offer offer) {
            return key == offer.key() && version == offer.version();
        }

        boolean isMetBy(Entry entry) {
            return entry.key().prefix() == key && Long.compareUnsigned(entry.version(), version) >= 0;
        }
    }

    /**
     * Starts empty.
     *
     * @param timeoutNanos the request timeout
     * @param timer the timer kind to schedule
     */
    PendingOffers(AgentContext local, long timeoutNanos, int timer) {
        this.local = local;
        this.timeoutNanos = timeoutNanos;
        this.timer = timer;
    }

    /**
     * Records an offer.
     *
     * @param requested whether the caller is already requesting the entry from this peer
     * @param delayNanos the least time until the next request
     */
    void add(Message.Offer offer, Address peer, boolean requested, long delayNanos) {
        int known = 0;
        int ofPeer = 0;
        for (Offer each : open) {
            boolean same = each.peer.equals(peer);
            if (same && each.isOf(offer)) {
                return;
            }
            known += each.isOf(offer) ? 1 : 0;
            ofPeer += same ? 1 : 0;
        }
        if (open.size() >= MAX) {
            if (ofPeer >= GUARANTEED) {
                return;
            }
            Eviction.evictFromHeaviest(open, Offer::peer);
        }
        if (open.isEmpty()) {
            open = new ArrayList<>(PEERS_FIRST);
            firesNanos = Long.MAX_VALUE;
        }
        long checkNanos = Math.max(timeoutNanos, delayNanos);
        if (local.nowNanos() + checkNanos < firesNanos) {
            schedule(checkNanos);
        }
        boolean first = known < PEERS_FIRST;
        int requests = first && !requested ? 0 : REQUESTS_MAX - 1;
        open.add(new Offer(
                offer.key(),
                offer.version(),
                peer,
                requests,
                local.nowNanos() + Math.max(delayNanos, (first ? 1 : 2) * local.timeoutNanos(timeoutNanos))));
    }

    private void schedule(long delayNanos) {
        firesNanos = local.nowNanos() + delayNanos;
        local.schedule(delayNanos, Timer.token(timer, ++turn));
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** Requests the entries that are overdue. */
    void fire(long firedTurn) {
        if (firedTurn != turn) {
            return;
        }
        List<Offer> later = new ArrayList<>();
        Map<Address, List<Offer>> due = new LinkedHashMap<>();
        for (Offer offer : open) {
            if (offer.dueNanos > local.nowNanos()) {
                later.add(offer);
            } else if (lacks(offer)) {
                due.computeIfAbsent(offer.peer, _ -> new ArrayList<>(1)).add(offer);
            }
        }
        List<Offer> unsent = new ArrayList<>();
        due.forEach((peer, offers) -> request(peer, offers, unsent, later));
        schedule(unsent, later);
    }

    private void schedule(List<Offer> unsent, List<Offer> later) {
        long nextNanos = later.stream().mapToLong(Offer::dueNanos).min().orElse(Long.MAX_VALUE);
        long delayNanos = unsent.isEmpty() ? Long.MAX_VALUE : local.limiter().remainingNanos();
        open = unsent;
        open.addAll(later);
        if (open.isEmpty()) {
            open = List.of();
        } else {
            schedule(Math.min(delayNanos, nextNanos - local.nowNanos()));
        }
    }

    /** Requests as many of a peer's offers as fit into one datagram. */
    private void request(Address peer, List<Offer> offers, List<Offer> unsent, List<Offer> later) {
        DatagramWriter datagram = local.open(peer);
        int fitting = 0;
        while (fitting < offers.size() && datagram.write(new Message.Want(offers.get(fitting).key, 0))) {
            fitting++;
        }
        int requested = local.sendRequest(peer, datagram) ? fitting : 0;
        for (Offer offer : offers.subList(0, requested)) {
            if (offer.requests + 1 < REQUESTS_MAX) {
                later.add(offer.requested(local.nowNanos() + local.timeoutNanos(timeoutNanos)));
            }
        }
        unsent.addAll(offers.subList(requested, offers.size()));
    }

    private boolean lacks(Offer offer) {
        boolean[] held = new boolean[1];
        local.state().trie().forEachAt(DatagramLayout.DEPTH_MAX, offer.key, entry -> held[0] |= offer.isMetBy(entry));
        return !held[0];
    }
}
