package io.murmur.protocol.gossip;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Reserve;
import io.murmur.protocol.state.State;
import org.jspecify.annotations.Nullable;

/**
 * The queue of entries still being gossiped: the urgent ones, and then the others, oldest first. A linked list, because most of a million simulated agents
 * have at most one.
 */
final class RumourQueue {
    private @Nullable Rumour head;
    private @Nullable Rumour tail;
    private int size;
    private int fresh;

    boolean isEmpty() {
        return head == null;
    }

    /** Returns the number of rumours not sent yet. */
    int fresh() {
        return fresh;
    }

    int size() {
        return size;
    }

    @Nullable
    Rumour head() {
        return head;
    }

    void add(Entry entry, @Nullable Entry expiryRecord, int hops) {
        Rumour rumour = new Rumour(entry, expiryRecord, hops);
        // A flood of writes must not delay a revocation or a new swarm key.
        Rumour before = Reserve.isUrgent(entry) ? lastUrgent() : tail;
        if (before == null) {
            rumour.next = head;
            head = rumour;
        } else {
            rumour.next = before.next;
            before.next = rumour;
        }
        tail = rumour.next == null ? rumour : tail;
        size++;
        fresh++;
    }

    private @Nullable Rumour lastUrgent() {
        Rumour last = null;
        for (Rumour rumour = head; rumour != null && Reserve.isUrgent(rumour.entry); rumour = rumour.next) {
            last = rumour;
        }
        return last;
    }

    /** Drops all rumours when there are no peers. A member that joins later catches up by anti-entropy. */
    void clear() {
        head = null;
        tail = null;
        size = 0;
        fresh = 0;
    }

    /** Returns the hop count of a queued entry, or {@code fallback}. Searches only the front of the queue. */
    int hopsOf(Entry entry, int fallback) {
        int scanned = 0;
        for (Rumour rumour = head; rumour != null && scanned < 64; rumour = rumour.next, scanned++) {
            if (rumour.entry.equals(entry)) {
                return rumour.hops;
            }
        }
        return fallback;
    }

    /** Counts one round for the first {@code sent} rumours, and drops those that are exhausted or superseded. */
    void age(int sent, int roundsMax, State state) {
        Rumour kept = null;
        int index = 0;
        for (Rumour rumour = head; rumour != null && index < sent; rumour = rumour.next, index++) {
            if (rumour.roundsSent++ == 0) {
                fresh--;
            }
            if (rumour.roundsSent < roundsMax && isCurrent(rumour.entry, state)) {
                kept = rumour;
            } else {
                unlink(kept, rumour);
            }
        }
    }

    private static boolean isCurrent(Entry entry, State state) {
        Entry stored = state.get(entry.key());
        return stored != null && stored.hash().equals(entry.hash());
    }

    private void unlink(@Nullable Rumour before, Rumour rumour) {
        if (before == null) {
            head = rumour.next;
        } else {
            before.next = rumour.next;
        }
        if (rumour == tail) {
            tail = before;
        }
        size--;
    }
}
