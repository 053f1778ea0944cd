package io.murmur.hierarchical.spread;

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
 * by the timeout, requests it from the peers that offered it, as the send limit allows. New offers are ignored when the
 * table is full.
 */
final class PendingOffers {
    private static final int MAX = 256;
    /** The maximum number of peers tracked per entry. */
    private static final int PEERS_MAX = 3;
    /** The maximum number of requests per peer and entry. */
    private static final int REQUESTS_MAX = 2;

    private final AgentContext local;
    private final long timeoutNanos;
    private final int timer;
    private List<Offer> open = List.of();
    private long turn;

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
     */
    void add(Message.Offer offer, Address peer, boolean requested) {
        long known = open.stream().filter(each -> each.isOf(offer)).count();
        if (known >= PEERS_MAX || open.size() >= MAX) {
            return;
        }
        if (open.isEmpty()) {
            open = new ArrayList<>(PEERS_MAX);
            schedule(timeoutNanos);
        }
        open.add(new Offer(offer.key(), offer.version(), peer, requested ? 1 : 0, local.nowNanos() + timeoutNanos));
    }

    private void schedule(long delayNanos) {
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
                later.add(offer.requested(local.nowNanos() + timeoutNanos));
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
