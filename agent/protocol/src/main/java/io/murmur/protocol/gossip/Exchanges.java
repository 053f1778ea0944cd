package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import java.util.function.LongConsumer;

/**
 * Tracks the outstanding exchanges of the last round that sent digests. Stores peer ids rather than members, because
 * each member would cost a cache miss in a large simulation.
 */
final class Exchanges {
    private static final long[] NO_PEERS = {};

    /** The peer of each exchange. Released once all have responded. */
    private long[] peers = NO_PEERS;

    private int first;
    private int next;
    private int outstanding;
    private long openedNanos = Long.MIN_VALUE;

    /** Starts at a random exchange number, so that responses from before a restart are unlikely to match. */
    Exchanges(AgentContext local) {
        next = (int) local.random().nextLong();
        first = next;
    }

    /** Starts a round of up to {@code wanted} exchanges, at most {@value GossipSettings#FANOUT_MAX}. */
    void startRound(int wanted, long nowNanos) {
        if (peers.length < wanted) {
            peers = new long[wanted];
        }
        first = next;
        outstanding = 0;
        openedNanos = nowNanos;
    }

    /** Opens an exchange with a peer and returns its number. */
    int open(long peer) {
        int index = opened();
        peers[index] = peer;
        outstanding |= 1 << index;
        return next++;
    }

    int prefetch() {
        return peers.length;
    }

    /** Returns the number of exchanges in this round. */
    int opened() {
        return next - first;
    }

    /** Returns the number of exchanges without a response. */
    int missing() {
        return Integer.bitCount(outstanding);
    }

    /** Visits the peer of each exchange without a response. */
    void forEachMissing(LongConsumer action) {
        for (int left = outstanding; left != 0; left &= left - 1) {
            action.accept(peers[Integer.numberOfTrailingZeros(left)]);
        }
    }

    /** Records a response. Returns false if it matches no outstanding exchange with that peer. */
    boolean close(int exchange, long peer) {
        int index = exchange - first;
        if (index < 0 || index >= opened() || (outstanding & 1 << index) == 0 || peers[index] != peer) {
            return false;
        }
        outstanding &= ~(1 << index);
        peers = outstanding == 0 ? NO_PEERS : peers;
        return true;
    }

    /** Returns when the round started, or {@link Long#MIN_VALUE} before the first. */
    long openedNanos() {
        return openedNanos;
    }
}
