package io.murmur.protocol.membership;

import java.util.Arrays;

/**
 * The latest members that have joined or returned. Under a CPU limit a new process stalls for seconds while it loads
 * and compiles its code, and its peers cannot see that in their own lateness.
 */
final class RecentArrivals {
    private static final int MAX = 32;
    private static final long RECENT_NANOS = 30_000_000_000L;

    /** Pairs of an id and its time of arrival, oldest first. */
    private long[] pairs = {};

    void add(long id, long nowNanos) {
        int replaced = indexOf(id);
        if (replaced < 0 && (pairs.length == 2 * MAX || (pairs.length > 0 && !isRecent(0, nowNanos)))) {
            replaced = 0;
        }
        if (replaced < 0) {
            pairs = Arrays.copyOf(pairs, pairs.length + 2);
        } else {
            System.arraycopy(pairs, replaced + 2, pairs, replaced, pairs.length - replaced - 2);
        }
        pairs[pairs.length - 2] = id;
        pairs[pairs.length - 1] = nowNanos;
    }

    boolean contains(long id, long nowNanos) {
        int pair = indexOf(id);
        return pair >= 0 && isRecent(pair, nowNanos);
    }

    private int indexOf(long id) {
        for (int pair = 0; pair < pairs.length; pair += 2) {
            if (pairs[pair] == id) {
                return pair;
            }
        }
        return -1;
    }

    private boolean isRecent(int pair, long nowNanos) {
        return nowNanos - pairs[pair + 1] < RECENT_NANOS;
    }
}
