package io.murmur.protocol.gossip;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the fraction of the group that has an entry. Every gossip exchange is a sample: a peer with an equal root
 * has everything that this agent had at that time. The standard error is at most 1 / (2 sqrt(samples)).
 */
public final class Convergence {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final int RECENT = 1_024;

    private final long[] peers;
    private final long[] seenNanos;
    /** When each peer's root last matched, or {@code Long.MIN_VALUE}. */
    private final long[] matchedNanos;

    private final long[] recentKeys = new long[RECENT];
    private final long[] recentNanos = new long[RECENT];
    private long recent;
    private int samples;
    private int next;

    Convergence(int samplesMax) {
        peers = new long[samplesMax];
        seenNanos = new long[samplesMax];
        matchedNanos = new long[samplesMax];
    }

    /**
     * A convergence estimate for one entry.
     *
     * @param share the estimated fraction of live agents that have the entry, 0..1; 1 for an agent without peers
     * @param samples the number of peers sampled
     * @param ageNanos the time since the entry was written
     */
    public record Estimate(double share, int samples, long ageNanos) {}

    /**
     * Returns the estimate for a stored entry. Until the sample is full or covers all peers, one extra peer is counted
     * as lacking the entry. This corrects a bias: contacting a peer also delivers the entry to it.
     *
     * @param roster used to exclude peers that are no longer live
     * @param peersLive the number of live members other than this agent
     */
    public Estimate of(Entry entry, long nowNanos, Roster roster, int peersLive) {
        long since = appliedNanos(entry.key().prefix());
        int met = 0;
        int matched = 0;
        for (int i = 0; i < samples; i++) {
            if (seenNanos[i] > since && isLive(roster.find(peers[i]))) {
                met++;
                matched += matchedNanos[i] > since ? 1 : 0;
            }
        }
        long age = Math.max(0, nowNanos - Version.millis(entry.version()) * NANOS_PER_MILLI);
        int counted = met < Math.min(peersLive, peers.length) ? met + 1 : met;
        return new Estimate(peersLive == 0 ? 1 : (double) matched / Math.max(1, counted), met, age);
    }

    private static boolean isLive(@Nullable Member member) {
        return member != null && member.status().live();
    }

    void applied(Entry entry, long nowNanos) {
        int slot = (int) (recent++ % RECENT);
        recentKeys[slot] = entry.key().prefix();
        recentNanos[slot] = nowNanos;
    }

    void sample(long peer, boolean same, long nowNanos) {
        int slot = slotOf(peer);
        seenNanos[slot] = nowNanos;
        if (same) {
            matchedNanos[slot] = nowNanos;
        }
    }

    private int slotOf(long peer) {
        for (int i = 0; i < samples; i++) {
            if (peers[i] == peer) {
                return i;
            }
        }
        int slot = next;
        next = (next + 1) % peers.length;
        samples = Math.max(samples, slot + 1);
        peers[slot] = peer;
        matchedNanos[slot] = Long.MIN_VALUE;
        return slot;
    }

    /**
     * Returns an upper bound on when the entry was applied. For an entry of the initial state it precedes all samples.
     */
    private long appliedNanos(long key) {
        for (int back = 1; back <= Math.min(recent, RECENT); back++) {
            int slot = (int) ((recent - back) % RECENT);
            if (recentKeys[slot] == key) {
                return recentNanos[slot];
            }
        }
        return recent > RECENT ? recentNanos[(int) (recent % RECENT)] : Long.MIN_VALUE;
    }
}
