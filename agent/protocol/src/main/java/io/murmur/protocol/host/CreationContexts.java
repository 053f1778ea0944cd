package io.murmur.protocol.host;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.CreationContext;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Retains the creation contexts of recent entries for forwarding. Evicts the oldest. */
final class CreationContexts {
    /** Matches the default limit on unsent rumours. */
    static final int MAX = 512;

    private final Map<Hash, CreationContext> byEntry = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Hash, CreationContext> eldest) {
            return size() > MAX;
        }
    };

    void put(Entry entry, CreationContext context) {
        byEntry.put(entry.hash(), context);
    }

    @Nullable
    CreationContext of(Entry entry) {
        return byEntry.get(entry.hash());
    }
}
