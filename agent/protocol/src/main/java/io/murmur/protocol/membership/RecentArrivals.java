package io.murmur.protocol.membership;

import java.util.Arrays;

/**
 * The latest members that have joined or returned. Under a CPU limit a new process stalls for seconds while it loads
 * and compiles its code, and its peers cannot see that in their own lateness.
 */
final class RecentArrivals {
    private static final int MAX = 16;
    private static final long RECENT_NANOS = 30_000_000_000L;

    /** Pairs of an id and its time of arrival, oldest first. */
    private long[] pairs = {};

    void add(long id, long nowNanos) {
        if (pairs.length == 2 * MAX || (pairs.length > 0 && !isRecent(0, nowNanos))) {
            System.arraycopy(pairs, 2, pairs, 0, pairs.length - 2);
        } else {
            pairs = Arrays.copyOf(pairs, pairs.length + 2);
        }
        pairs[pairs.length - 2] = id;
        pairs[pairs.length - 1] = nowNanos;
    }

    boolean contains(long id, long nowNanos) {
        for (int pair = 0; pair < pairs.length; pair += 2) {
            if (pairs[pair] == id && isRecent(pair, nowNanos)) {
                return true;
            }
        }
        return false;
    }

    private boolean isRecent(int pair, long nowNanos) {
        return nowNanos - pairs[pair + 1] < RECENT_NANOS;
    }
}
