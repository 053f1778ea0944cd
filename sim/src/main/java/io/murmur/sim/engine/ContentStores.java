package io.murmur.sim.engine;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The large values that the hosts of a shard's agents store, by local index. Their size is not limited. */
final class ContentStores {
    /** A sweep scans the state, so it waits for this many new values. */
    private static final int SWEEP_EVERY = 16;

    private final Map<Integer, Store> stores = new HashMap<>();

    private static final class Store {
        final Map<Hash, Bytes> values = new HashMap<>();
        int added;
    }

    @Nullable
    Bytes get(int local, Hash content) {
        Store store = stores.get(local);
        return store == null ? null : store.values.get(content);
    }

    /** Stores a value, and now and then drops the others that no entry of the agent's state refers to. */
    void put(int local, Hash content, Bytes value, State state) {
        Store store = stores.computeIfAbsent(local, _ -> new Store());
        if (++store.added % SWEEP_EVERY == 0) {
            Set<Hash> referenced = new HashSet<>();
            state.trie().forEach(entry -> {
                if (entry.kind() == Kind.REFERENCE) {
                    referenced.add(entry.reference());
                }
            });
            store.values.keySet().retainAll(referenced);
        }
        store.values.put(content, value);
    }

    void clear(int local) {
        stores.remove(local);
    }
}
