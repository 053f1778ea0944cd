package io.murmur.protocol.gossip;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the fraction of the group that has an entry. Every gossip exchange is a sample: a peer with an equal root
 * has everything that this agent had at that time. The standard error is at most 1 / (2 sqrt(samples)).
 * A root does not show who has a large value, so for one the matching peers are also asked.
 */
public final class Convergence {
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
    private @Nullable ValueHolders holders;

    Convergence(int samplesMax) {
        peers = new long[samplesMax];
        seenNanos = new long[samplesMax];
        matchedNanos = new long[samplesMax];
    }

    /**
     * A convergence estimate for one entry.
     *
     * @param share the estimated fraction of live agents that have the entry, 0..1; 1 for an agent without peers,
     *     unless it lacks the large value
     * @param samples the number of peers sampled
     * @param ageNanos the time since the entry was written
     * @param pending the number of peers that have yet to say whether they have the large value
     */
    public record Estimate(double share, int samples, long ageNanos, int pending) {}

    /**
     * Returns the estimate for a stored entry. Until the sample is full or covers all peers, one extra peer is counted
     * as lacking the entry. This corrects a bias: contacting a peer also delivers the entry to it.
     * Peers may be asked for a large value; their responses count in the next call.
     */
    public Estimate of(Entry entry, AgentContext local) {
        long since = appliedNanos(entry.key().prefix());
        boolean large = entry.kind() == Kind.REFERENCE;
        int met = 0;
        int matched = 0;
        int pending = 0;
        for (int i = 0; i < samples; i++) {
            Member peer = seenNanos[i] > since ? local.roster().find(peers[i]) : null;
            if (peer == null || !peer.status().live()) {
                continue;
            }
            met++;
            if (matchedNanos[i] > since) {
                ValueHolders.Peer known = large ? holders().ask(entry, peer, local) : null;
                matched += known == null || known.hasValue ? 1 : 0;
                pending += known != null && known.pending ? 1 : 0;
            }
        }
        long age = Math.max(0, local.wallNanos() - Version.millis(entry.version()) * NANOS_PER_MILLI);
        int counted = met < Math.min(local.peers(), peers.length) ? met + 1 : met;
        if (large) { // this agent may lack the value too
            counted++;
            matched += local.content(entry.reference()) == null ? 0 : 1;
        }
        return new Estimate(counted == 0 ? 1 : (double) matched / counted, met, age, pending);
    }

    private ValueHolders holders() {
        ValueHolders known = holders;
        if (known == null) {
            known = new ValueHolders();
            holders = known;
        }
        return known;
    }

    /** Handles a response to {@link #of}. Returns whether the chunk is of no further use. */
    boolean onChunk(Message.Chunk chunk, long sender) {
        return holders != null && holders.onChunk(chunk, sender);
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
