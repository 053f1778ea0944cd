package io.murmur.protocol.gossip;

import org.jspecify.annotations.Nullable;

/**
 * Remembers the entries that this agent asked for. It asks another peer for the same entry only when the first one has
 * had its time. If there are too many, the oldest is forgotten.
 */
final class Wants {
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
     * Notes a question. Returns false if enough peers are being asked for this entry, or for a later version.
     *
     * @param peersMax how many peers may be asked at a time; at least 1
     */
    boolean open(long key, long version, int peersMax, long nowNanos, long patienceNanos) {
        expire(nowNanos);
        int asked = 0;
        for (Want want = head; want != null; want = want.next) {
            if (want.key == key && Long.compareUnsigned(want.version, version) >= 0 && ++asked == peersMax) {
                return false;
            }
        }
        Want want = new Want(key, version, nowNanos + patienceNanos);
        if (tail == null) {
            head = want;
        } else {
            tail.next = want;
        }
        tail = want;
        size++;
        return true;
    }

    /** Returns whether the time of all questions is over. */
    boolean areOver(long nowNanos) {
        expire(nowNanos);
        return head == null;
    }

    /** Forgets questions whose time is over, and the oldest beyond the bound. */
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
