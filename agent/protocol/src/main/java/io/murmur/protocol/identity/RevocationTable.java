package io.murmur.protocol.identity;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The widest valid revocation of each agent. A revocation is retained beyond its end while there is capacity, because
 * the authority may have overlooked an earlier passport that lasts longer.
 */
public final class RevocationTable {
    /** The maximum number of revoked agents. Each takes about 300 bytes. */
    public static final int CAPACITY = 8_192;

    private final Bytes authority;
    private final SignatureCheck signatures;
    private final Hasher hasher;
    private final int capacity;
    private final Map<Long, Revocation> byId = new HashMap<>();
    private final NavigableSet<End> ends = new TreeSet<>();

    private record End(long untilMillis, long id) implements Comparable<End> {
        @Override
        public int compareTo(End other) {
            return untilMillis != other.untilMillis
                    ? Long.compare(untilMillis, other.untilMillis)
                    : Long.compare(id, other.id);
        }
    }

    /** Creates an empty table for the revocations that {@code authority} has signed. */
    public RevocationTable(Bytes authority, SignatureCheck signatures, Hasher hasher, int capacity) {
        this.authority = authority;
        this.signatures = signatures;
        this.hasher = hasher;
        this.capacity = capacity;
    }

    /** Adds a revocation if it is new and valid, and returns whether it did. A full table drops the one that ends first. */
    public boolean add(Revocation revocation) {
        long id = revocation.id(hasher);
        End end = new End(revocation.untilMillis(), id);
        Revocation known = byId.get(id);
        boolean isNew = known == null ? !isFull() || end.compareTo(ends.first()) > 0 : isWider(revocation, known);
        // verify the signature last, because it is the expensive check
        if (!isNew || !revocation.isSignedBy(authority, signatures, hasher)) {
            return false;
        }
        if (known != null) {
            ends.remove(new End(known.untilMillis(), id));
        } else if (isFull()) {
            byId.remove(ends.removeFirst().id);
        }
        byId.put(id, revocation);
        ends.add(end);
        return true;
    }

    void remove(long id) {
        Revocation known = byId.remove(id);
        if (known != null) {
            ends.remove(new End(known.untilMillis(), id));
        }
    }

    /** The later one wins a tie, so that the order of arrival does not matter. */
    static boolean isWider(Revocation one, Revocation other) {
        return one.fromMillis() != other.fromMillis()
                ? one.fromMillis() > other.fromMillis()
                : one.atMillis() > other.atMillis();
    }

    /** Returns the revocation of the agent with an id, or null. */
    public @Nullable Revocation get(long id) {
        return byId.get(id);
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    /** Returns the revocation that ends first if the table is full; otherwise null. */
    public @Nullable Revocation nextToDrop() {
        return isFull() ? byId.get(ends.first().id) : null;
    }

    private boolean isFull() {
        return byId.size() >= capacity;
    }

    /** Returns a copy of the table, by agent id. */
    public Map<Long, Revocation> toMap() {
        return new HashMap<>(byId);
    }
}
