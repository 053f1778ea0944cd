package io.murmur.sidecar.feature.service;

import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps agent ids to values. Choosing agents reads a value for every member and is memory-bound, so ids are unboxed and
 * equal values are interned. Not thread-safe.
 */
final class AgentIndex<V> {
    private final LongObjectMap<V> values = new LongObjectHashMap<>();
    private final Map<V, WeakReference<V>> shared = new WeakHashMap<>();

    /** Returns the canonical instance of a value. */
    @Nullable
    V intern(@Nullable V value) {
        V known = value == null
                ? null
                : shared.computeIfAbsent(value, WeakReference::new).get();
        return known == null ? value : known;
    }

    void set(long agent, @Nullable V value) {
        if (value == null) {
            values.remove(agent);
        } else {
            values.put(agent, value);
        }
    }

    @Nullable
    V get(long agent) {
        return values.get(agent);
    }
}
