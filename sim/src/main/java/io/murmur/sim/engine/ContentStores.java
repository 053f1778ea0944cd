package io.murmur.sim.engine;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The large values that the hosts of a shard's agents store, by the agents' indices in the swarm. */
final class ContentStores {
    /** A sweep scans the store, so it waits for this many new values. */
    private static final int SWEEP_EVERY = 16;

    private final Map<Integer, Store> stores = new HashMap<>();

    /** The size of each agent's store in turn, or 0 for no limit. */
    private List<Integer> limits = List.of(0);

    private static final class Store {
        final Map<Hash, Bytes> values = new HashMap<>();

        /** The values that an application is waiting for. */
        final Set<Hash> reads = new HashSet<>();

        long bytes;
        int added;

        void drop(Predicate<Hash> dropped) {
            values.keySet().removeIf(dropped);
            bytes = values.values().stream().mapToLong(Bytes::length).sum();
        }
    }

    void limit(List<Integer> bytesByAgent) {
        limits = bytesByAgent;
    }

    /** Returns the total size of the values that an agent can store. */
    long bytesMax(int agent) {
        int limit = limits.get(agent % limits.size());
        return limit == 0 ? Long.MAX_VALUE : limit;
    }

    @Nullable
    Bytes get(int agent, Hash content) {
        Store store = stores.get(agent);
        return store == null ? null : store.values.get(content);
    }

    /** Drops the values that no entry refers to, if a write needs their room. */
    void makeRoom(int agent, long length, Predicate<Hash> referenced) {
        Store store = stores.get(agent);
        if (store != null && !hasRoom(agent, length)) {
            store.drop(referenced.negate());
        }
    }

    boolean hasRoom(int agent, long length) {
        Store store = stores.get(agent);
        return (store == null ? 0 : store.bytes) + length <= bytesMax(agent);
    }

    /** Stores a value if it fits, and ends a read that waits for it. */
    void put(int agent, Hash content, Bytes value, Predicate<Hash> referenced) {
        Store store = stores.computeIfAbsent(agent, _ -> new Store());
        store.reads.remove(content);
        if (store.values.containsKey(content)) {
            return;
        }
        if (++store.added % SWEEP_EVERY == 0) {
            store.drop(referenced.negate());
        }
        if (hasRoom(agent, value.length())) {
            store.values.put(content, value);
            store.bytes += value.length();
        }
    }

    void startRead(int agent, Hash content) {
        stores.computeIfAbsent(agent, _ -> new Store()).reads.add(content);
    }

    boolean isReading(int agent, Hash content) {
        Store store = stores.get(agent);
        return store != null && store.reads.contains(content);
    }

    void drop(int agent, Predicate<Hash> dropped) {
        Store store = stores.get(agent);
        if (store != null) {
            store.drop(dropped);
        }
    }

    void clear(int agent) {
        stores.remove(agent);
    }
}
