package io.murmur.sidecar.host.store;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A size-bounded, content-addressed store of large values, both written locally and fetched from other agents. A sweep
 * removes those that no entry refers to. Thread-safe.
 */
public final class ContentStore {
    private final long bytesMax;
    private final Runnable onChange;
    private final Map<Hash, Bytes> values = new HashMap<>();

    /** Reference counts of the values that callers need although no entry may refer to them yet. */
    private final Map<Hash, Integer> claims = new HashMap<>();

    /** The fetched values that exceed {@link #bytesMax}, oldest first. Another agent had them, so they may be evicted. */
    private final SequencedSet<Hash> surplus = new LinkedHashSet<>();

    /**
     * The fetched values above {@link #eagerBytesMax} that nobody has asked this agent to {@link #keep}, oldest first. They
     * take only unused room, and are not saved.
     */
    private final SequencedMap<Hash, Bytes> cache = new LinkedHashMap<>();

    private long cachedBytes;
    private long bytes;
    private long writableBytes;
    private long marginBytes;
    private long eagerBytesMax = Long.MAX_VALUE;

    /** @param bytesMax the agent's own limit on the total size of all values */
    ContentStore(long bytesMax, Runnable onChange) {
        this.bytesMax = bytesMax;
        this.writableBytes = bytesMax;
        this.onChange = onChange;
    }

    public synchronized @Nullable Bytes get(Hash content) {
        Bytes value = values.get(content);
        return value == null ? cache.get(content) : value;
    }

    public synchronized long bytes() {
        return bytes;
    }

    /**
     * Sets the limits, and evicts fetched values that no longer fit.
     *
     * @param writable the total size at which local writes stop
     * @param margin the room for fetched values beyond the agent's own limit
     * @param eager the length of the longest value that all agents store. A longer one may be the only copy, so it
     *     gets no room in the margin
     */
    public synchronized void limit(long writable, long margin, long eager) {
        eagerBytesMax = eager;
        writableBytes = writable;
        marginBytes = margin;
        if (!hasRoom(0)) {
            List.copyOf(surplus).reversed().stream()
                    .filter(content -> !claims.containsKey(content))
                    .takeWhile(_ -> !hasRoom(0))
                    .forEachOrdered(this::remove);
        }
    }

    /** Stores a value of a local write. Returns false if it does not fit. */
    public boolean put(Hash content, Bytes value) {
        return put(content, value, 0);
    }

    /**
     * Stores a value in place of one that the next sweep removes. Until then, the store may exceed its own limit by that
     * one's length. A value that is no longer than the old one also fits beyond the swarm's capacity.
     */
    public synchronized boolean put(Hash content, Bytes value, long replacedBytes) {
        surplus.remove(content);
        long growth = value.length() - replacedBytes;
        return store(content, value, bytes + growth <= (growth <= 0 ? bytesMax : writableBytes));
    }

    /** Stores a value from another agent, if it fits. */
    public synchronized void putFetched(Hash content, Bytes value) {
        boolean known = values.containsKey(content);
        if (value.length() > eagerBytesMax) {
            if (!known && hasRoom(value.length())) {
                cachedBytes += cache.put(content, value) == null ? value.length() : 0;
                trimCache();
            }
        } else if (store(content, value, hasRoom(value.length())) && !known && bytes > bytesMax) {
            surplus.add(content);
        }
    }

    /** Stores a cached value for as long as an entry refers to it. */
    public synchronized void keep(Hash content) {
        Bytes value = cache.get(content);
        if (value != null) {
            store(content, value, true);
        }
    }

    private void trimCache() {
        while (!cache.isEmpty() && bytes + cachedBytes > bytesMax) {
            uncache(cache.firstEntry().getKey());
        }
    }

    private void uncache(Hash content) {
        Bytes value = cache.remove(content);
        cachedBytes -= value == null ? 0 : value.length();
    }

    private boolean store(Hash content, Bytes value, boolean fits) {
        if (!fits && !values.containsKey(content)) {
            return false;
        }
        uncache(content);
        restore(content, value);
        trimCache();
        onChange.run();
        return true;
    }

    /** Returns whether a value from another agent fits. */
    public synchronized boolean hasRoom(long length) {
        return bytes + length <= bytesMax + (length <= eagerBytesMax ? marginBytes : 0);
    }

    /** Removes the values that are neither claimed nor referenced. */
    public synchronized void evict(Predicate<Hash> referenced) {
        Set<Hash> all = hashes();
        all.addAll(cache.keySet());
        for (Hash content : all) {
            if (!claims.containsKey(content) && !referenced.test(content)) {
                remove(content);
            }
        }
    }

    /** Stores a value from the previous run, even if it exceeds the size limit. */
    synchronized void restore(Hash content, Bytes value) {
        bytes += values.put(content, value) == null ? value.length() : 0;
    }

    /**
     * Protects a value from sweeps until the matching {@link #release}. Callers claim a value before they write its
     * entry.
     */
    public synchronized void claim(Hash content) {
        keep(content);
        claims.merge(content, 1, Integer::sum);
    }

    public synchronized void release(Hash content) {
        claims.computeIfPresent(content, (claimed, times) -> times == 1 ? null : times - 1);
    }

    /** Returns a copy of the set of stored hashes. */
    synchronized Set<Hash> hashes() {
        return new HashSet<>(values.keySet());
    }

    private void remove(Hash content) {
        uncache(content);
        Bytes value = values.remove(content);
        surplus.remove(content);
        bytes -= value == null ? 0 : value.length();
        onChange.run();
    }
}
