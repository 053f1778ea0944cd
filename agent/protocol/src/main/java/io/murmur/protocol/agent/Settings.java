package io.murmur.protocol.agent;

import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.SendBudget;
import io.murmur.protocol.membership.MembershipSettings;
import io.murmur.protocol.state.Limits;

/**
 * The protocol settings of an agent. All agents of a swarm should use the same values.
 *
 * @param allowance the rate limit on outgoing datagrams
 * @param leaveNanos how long a leaving agent announces its departure; extended up to {@link Agent#LEAVE_ATTEMPTS} times
 *     while other members depend on it
 */
public record Settings(
        GossipSettings gossip, MembershipSettings membership, Limits limits, SendBudget allowance, long leaveNanos) {
    private static final long MILLI = 1_000_000L;

    public Settings {
        long minimum = retentionNanosMin(gossip, membership);
        if (gossip.tombstoneNanos() < minimum) {
            throw new IllegalArgumentException("tombstone retention must cover clock drift plus partition detection: "
                    + gossip.tombstoneNanos() + " ns is below the minimum of " + minimum + " ns");
        }
    }

    /**
     * Returns the minimum safe tombstone retention. A tombstone may be collected only once every member has seen it, so
     * the retention must cover the clock drift limit plus the time to detect a partition.
     */
    public static long retentionNanosMin(GossipSettings gossip, MembershipSettings membership) {
        return gossip.driftNanosMax() + membership.detectionNanosMax();
    }

    /** Returns the defaults for a local network. */
    public static Settings lan() {
        GossipSettings gossip = GossipSettings.lan();
        return new Settings(
                gossip,
                MembershipSettings.lan(),
                Limits.DEFAULT,
                SendBudget.ofDatagrams(8_192, gossip.intervalNanos()),
                500 * MILLI);
    }
}
