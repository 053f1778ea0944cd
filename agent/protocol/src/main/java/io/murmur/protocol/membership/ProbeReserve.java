package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;
import java.util.HashMap;
import java.util.Map;

/**
 * Shares the urgent reserve among the peers whose probes arrive after the regular send budget has run out. Otherwise one
 * member could use up both, and the others would declare this agent dead.
 */
final class ProbeReserve {
    private static final int DATAGRAMS_PER_PEER = 2;
    private static final int PEERS_MAX = 1_024;

    private final Map<Long, Integer> used = new HashMap<>();
    private long endNanos;

    /** Returns whether one more datagram for this peer may use the reserve in the current interval. */
    boolean acquire(AgentContext local, long peer) {
        if (local.nowNanos() >= endNanos) {
            endNanos = local.nowNanos() + local.limiter().remainingNanos();
            used.clear();
        }
        return used.size() < PEERS_MAX && used.merge(peer, 1, Integer::sum) <= DATAGRAMS_PER_PEER;
    }
}
