package io.murmur.protocol.gossip;

import org.jspecify.annotations.Nullable;

/** Tracks pending entry requests, so that an entry is requested again only after a timeout. Evicts the oldest. */
final class PendingWants {
    private static final int MAX = 256;

    private @Nullable Want head;
    private @Nullable Want tail;
    private int size;

    private static final class Want {
        final long key;
        final long version;
        final long untilNanos;

        @Nullable
        Want next;

        Want(long key, long version, long untilNanos) {
            this.key = key;
            this.version = version;
            this.untilNanos = untilNanos;
        }
    }

    /**
     * Records a request. Returns false if enough requests for this version or a newer one are already pending.
     *
     * @param peersMax the maximum number of concurrent requests; at least 1
     */
    boolean open(long key, long version, int peersMax, long nowNanos, long timeoutNanos) {
        expire(nowNanos);
        int pending = 0;
        for (Want want = head; want != null; want = want.next) {
            if (want.key == key && Long.compareUnsigned(want.version, version) >= 0 && ++pending == peersMax) {
                return false;
            }
        }
        Want want = new Want(key, version, nowNanos + timeoutNanos);
        if (tail == null) {
            head = want;
        } else {
            tail.next = want;
        }
        tail = want;
        size++;
        return true;
    }

    /** Returns whether all requests have timed out. */
    boolean allExpired(long nowNanos) {
        expire(nowNanos);
        return head == null;
    }

    /** Drops requests that have timed out, and the oldest ones above the limit. */
    void expire(long nowNanos) {
        while (head != null && (head.untilNanos <= nowNanos || size > MAX)) {
            head = head.next;
            size--;
        }
        if (head == null) {
            tail = null;
        }
    }
}
