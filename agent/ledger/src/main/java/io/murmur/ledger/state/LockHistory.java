package io.murmur.ledger.state;

import io.murmur.ledger.api.LedgerException;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The names of the locks whose holders changed most recently, by revision. The {@link ChangeFeed} lacks acquisitions,
 * and cannot gain them: its positions must be equal at replicas of every release. No command reads this history, and
 * no snapshot contains it.
 */
final class LockHistory {
    static final int CHANGES_MAX = 8192;

    private final NavigableMap<Long, String> names = new TreeMap<>();
    private final LongSupplier revision;
    private long forgotten;

    /** @param revision is equal at all replicas, and has increased before each call of {@link #add} */
    LockHistory(LongSupplier revision) {
        this.revision = revision;
    }

    void add(String name) {
        names.put(revision(), name);
        if (names.size() > CHANGES_MAX) {
            forgotten = names.pollFirstEntry().getKey();
        }
    }

    /** Marks all earlier changes as unknown, as they are after a snapshot is loaded. */
    void startHere() {
        forgotten = revision();
    }

    NavigableMap<Long, String> after(long seen) {
        if (seen < forgotten) {
            throw new LedgerException(LedgerException.Reason.COMPACTED, "the watch has missed changes of locks");
        }
        return names.tailMap(seen, false);
    }

    long revision() {
        return revision.getAsLong();
    }

    /** Returns the revision of the last change. */
    long latest() {
        return names.isEmpty() ? forgotten : names.lastKey();
    }
}
