package io.murmur.sidecar.feature.watch;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Values by prefixes that are not empty. */
final class PrefixMap<V> {
    private final TreeMap<byte[], Set<V>> values = new TreeMap<>(Arrays::compareUnsigned);

    void add(byte[] prefix, V value) {
        values.computeIfAbsent(prefix, _ -> new LinkedHashSet<>()).add(value);
    }

    void remove(byte[] prefix, V value) {
        values.computeIfPresent(prefix, (_, all) -> all.remove(value) && all.isEmpty() ? null : all);
    }

    /** Visits the values of all prefixes of a key, the longest first. */
    void forEachMatch(byte[] key, Consumer<V> action) {
        for (Map.Entry<byte[], Set<V>> at = values.floorEntry(key); at != null; ) {
            byte[] prefix = at.getKey();
            int shared = Arrays.mismatch(prefix, key);
            if (shared < 0 || shared == prefix.length) {
                at.getValue().forEach(action);
                shared = prefix.length - 1;
            }
            // Any further match is a prefix of the shared part.
            at = values.floorEntry(Arrays.copyOf(key, shared));
        }
    }
}
