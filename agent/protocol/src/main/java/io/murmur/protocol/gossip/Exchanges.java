package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the outstanding exchanges of the last round that sent digests, and what exchanges have shown about latency and
 * loss. Stores peer ids rather than members, because each member would cost a cache miss in a large simulation.
 */
final class Exchanges {
    /** Above this size an agent rarely contacts the same peer twice, so per-peer statistics are not collected. */
    private static final int TRACKED_SWARM_MAX = 1_024;
    /** The number of peers for which latency and loss are tracked. */
    private static final int TRACKED = 256;

    private static final int TRACKED_IN_GROUP = 32;
    private static final int USUAL_FANOUT = 3;
    private static final long[] NO_PEERS = {};

    private final boolean inTree;
    private long firstPeer;
    /** The peers of the other exchanges. Released when the agent backs off to one exchange per round. */
    private long[] otherPeers;

    private int first;
    private byte opened;
    private int outstanding;
    private long openedNanos = Long.MIN_VALUE;
    private float loss;
    /** Null until there is a sample. */
    private @Nullable PeerTable table;

    /** Starts at a random exchange number, so that responses from before a restart are unlikely to match. */
    Exchanges(AgentContext local, boolean inTree) {
        this.first = (int) local.random().nextLong();
        this.inTree = inTree;
        this.otherPeers = inTree ? NO_PEERS : new long[USUAL_FANOUT - 1]; // allocated now, it is next to the agent
    }

    /** Starts a round of up to {@code wanted} exchanges, at most {@value GossipSettings#FANOUT_MAX}. */
    void startRound(int wanted, long nowNanos) {
        if (wanted <= 1) {
            otherPeers = NO_PEERS;
        } else if (otherPeers.length < wanted - 1) {
            otherPeers = new long[wanted - 1];
        }
        first += opened;
        opened = 0;
        outstanding = 0;
        openedNanos = nowNanos;
    }

    /** Opens an exchange with a peer and returns its number. */
    int open(long peer) {
        int index = opened++;
        if (index == 0) {
            firstPeer = peer;
        } else {
            otherPeers[index - 1] = peer;
        }
        outstanding |= 1 << index;
        return first + index;
    }

    private long peer(int index) {
        return index == 0 ? firstPeer : otherPeers[index - 1];
    }

    /** Records a response. Returns false if it matches no outstanding exchange with that peer. */
    boolean close(int exchange, long peer, AgentContext local) {
        int index = exchange - first;
        if (index < 0 || index >= opened || (outstanding & 1 << index) == 0 || peer(index) != peer) {
            return false;
        }
        outstanding &= ~(1 << index);
        long roundTripNanos = local.nowNanos() - openedNanos;
        local.onRoundTrip(roundTripNanos);
        if (table != null || (roundTripNanos > 0 && isTracked(local))) {
            table().onResponse(peer, roundTripNanos);
        }
        return true;
    }

    /** Ends the round, and updates the loss estimate. Returns how many exchanges timed out. */
    int expire(AgentContext local) {
        if (opened == 0) {
            return 0;
        }
        int missing = missing();
        if (missing > 0) {
            if (table != null || isTracked(local)) {
                for (int left = outstanding; left != 0; left &= left - 1) {
                    table().onTimeout(peer(Integer.numberOfTrailingZeros(left)));
                    table().sample(local.nowNanos() - openedNanos);
                }
            }
            report(local);
        }
        loss += 0.1f * ((float) missing / opened - loss);
        return missing;
    }

    /** A killed job is no sign of trouble. */
    private void report(AgentContext local) {
        int lasting = 0;
        for (int left = outstanding; left != 0; left &= left - 1) {
            lasting += local.roster().isEphemeral(peer(Integer.numberOfTrailingZeros(left))) ? 0 : 1;
        }
        if (lasting > 0) {
            local.observe(new Event.ExchangesTimedOut(lasting));
        }
    }

    private static boolean isTracked(AgentContext local) {
        return local.roster().live() <= TRACKED_SWARM_MAX;
    }

    private PeerTable table() {
        PeerTable known = table;
        if (known == null) {
            known = new PeerTable(inTree ? TRACKED_IN_GROUP : TRACKED);
            table = known;
        }
        return known;
    }

    /** Returns the statistics of each peer, or null if there are none. */
    @Nullable
    PeerTable statistics() {
        return table;
    }

    /** Returns the current round-trip estimate, including queueing at busy agents, or 0 without a sample. */
    long roundTripNanos() {
        return table == null ? 0 : table.roundTripNanos();
    }

    /** Returns the moving average of the fraction of digests without a response. */
    float loss() {
        return loss;
    }

    /** Returns the number of exchanges without a response. */
    int missing() {
        return Integer.bitCount(outstanding);
    }

    /** Returns when the round started, or {@link Long#MIN_VALUE} before the first. */
    long openedNanos() {
        return openedNanos;
    }
}
