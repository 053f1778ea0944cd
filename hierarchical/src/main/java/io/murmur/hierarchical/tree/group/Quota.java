package io.murmur.hierarchical.tree.group;

import io.murmur.protocol.host.AgentContext;
import java.util.HashMap;
import java.util.Map;

/** Limits what each peer gets in an interval, so that one cannot use up a limit that all of them share. */
public final class Quota<K> {
    /** Further peers are not counted. The shared limit still applies to them. */
    private static final int PEERS_MAX = 1_024;

    /** A peer may use 1/n of the send limit. */
    private static final int SEND_DIVISOR = 4;

    /** The parts of the longest response, which a peer gets however low the send limit is. */
    private static final int DATAGRAMS_MIN = 64;

    private final AgentContext local;
    private final int max;
    private final Map<K, Integer> used = new HashMap<>(0);
    private long untilNanos = Long.MIN_VALUE;

    public Quota(AgentContext local, int max) {
        this.local = local;
        this.max = max;
    }

    /** Returns a quota of datagrams. */
    public static <K> Quota<K> ofDatagrams(AgentContext local) {
        return new Quota<>(
                local, Math.max(DATAGRAMS_MIN, local.limiter().budget().capacity() / SEND_DIVISOR));
    }

    /** Acquires one of a peer's permits, if it has any left. */
    public boolean tryAcquire(K peer) {
        if (local.nowNanos() >= untilNanos) {
            untilNanos = local.nowNanos() + local.limiter().remainingNanos();
            used.clear();
        }
        int count = used.getOrDefault(peer, 0);
        if (count < max && (count > 0 || used.size() < PEERS_MAX)) {
            used.put(peer, count + 1);
        }
        return count < max;
    }
}
