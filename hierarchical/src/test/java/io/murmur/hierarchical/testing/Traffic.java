package io.murmur.hierarchical.testing;

import java.util.ArrayDeque;

/** Counts one member's datagrams in a sliding window. */
final class Traffic {
    static final long WINDOW_NANOS = 200 * Links.MILLI;

    private final ArrayDeque<Long> sentNanos = new ArrayDeque<>();

    /** Records a datagram, and returns the count in the window that ends with it. */
    int count(long nowNanos) {
        sentNanos.add(nowNanos);
        while (sentNanos.getFirst() <= nowNanos - WINDOW_NANOS) {
            sentNanos.remove();
        }
        return sentNanos.size();
    }
}
