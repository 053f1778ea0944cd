package io.murmur.hierarchical.tree.spread;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** Makes room in a table that all peers share, so that a flood from one displaces only its own items. */
final class Eviction {
    private Eviction() {}

    /** Removes the oldest item of the peer that has the most. */
    static <T> void evictFromHeaviest(Collection<T> oldestFirst, Function<T, Object> peerOf) {
        Map<Object, Integer> counts = new LinkedHashMap<>();
        oldestFirst.forEach(item -> counts.merge(peerOf.apply(item), 1, Integer::sum));
        Object heaviest =
                Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
        oldestFirst.stream()
                .filter(item -> peerOf.apply(item).equals(heaviest))
                .findFirst()
                .ifPresent(oldestFirst::remove);
    }
}
