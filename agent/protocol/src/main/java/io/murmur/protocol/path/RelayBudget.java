package io.murmur.protocol.path;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the datagrams that an agent sends for others. Its second half is reserved for senders that have used little, so
 * that a transfer or a flood does not displace the heartbeats of others.
 */
final class RelayBudget {
    static final long WINDOW_NANOS = 100_000_000;
    static final int DATAGRAMS_MAX = 2_000;
    private static final int LITTLE = 32;

    private final Map<Long, Integer> bySender = new HashMap<>(2);
    private long window;
    private int used;

    boolean tryAcquire(long sender, int datagrams, long nowNanos) {
        if (nowNanos / WINDOW_NANOS != window) {
            window = nowNanos / WINDOW_NANOS;
            used = 0;
            bySender.clear();
        }
        int own = bySender.getOrDefault(sender, 0) + datagrams;
        if (used + datagrams > (own <= LITTLE ? DATAGRAMS_MAX : DATAGRAMS_MAX / 2)) {
            return false;
        }
        bySender.put(sender, own);
        used += datagrams;
        assert used <= DATAGRAMS_MAX && own <= DATAGRAMS_MAX / 2 : "exceeds the budget, or a sender's half";
        return true;
    }
}
