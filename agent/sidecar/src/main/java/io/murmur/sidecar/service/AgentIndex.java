package io.murmur.sidecar.service;

import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A value of each agent, by its id. A choice reads those of all members, and mostly waits for memory. So ids are not boxed, and
 * agents with equal values share one object. For one thread at a time.
 */
final class AgentIndex<V> {
    private final LongObjectMap<V> values = new LongObjectHashMap<>();
    private final Map<V, WeakReference<V>> shared = new WeakHashMap<>();

    /** Returns the one object for all values that equal this one. */
    @Nullable
    V share(@Nullable V value) {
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
