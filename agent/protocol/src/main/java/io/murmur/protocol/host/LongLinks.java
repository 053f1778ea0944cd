package io.murmur.protocol.host;

import java.util.Arrays;

/** Tracks an agent's most recent long links: the exchanges that it opened with agents of other groups. */
final class LongLinks {
    private static final int OPEN_MAX = 8;

    private final int[] exchanges = new int[OPEN_MAX];
    /** The peer of each link, or 0 if it is closed. */
    private final long[] peers = new long[OPEN_MAX];

    private final long[] openedNanos = new long[OPEN_MAX];
    private int next;

    /** Opens an exchange, evicting the oldest, and returns its number. */
    int open(long peer, SeededRandom random, long nowNanos) {
        int slot = next;
        next = (next + 1) % OPEN_MAX;
        exchanges[slot] = (int) random.nextLong();
        peers[slot] = peer;
        openedNanos[slot] = nowNanos;
        return exchanges[slot];
    }

    boolean isEmpty() {
        return Arrays.stream(peers).allMatch(peer -> peer == 0);
    }

    /** Records a response. Returns the round-trip time in nanoseconds, or -1 if no such exchange is open. */
    long close(int exchange, long peer, long nowNanos) {
        for (int slot = 0; slot < OPEN_MAX; slot++) {
            if (peer != 0 && peers[slot] == peer && exchanges[slot] == exchange) {
                peers[slot] = 0;
                return nowNanos - openedNanos[slot];
            }
        }
        return -1;
    }
}
