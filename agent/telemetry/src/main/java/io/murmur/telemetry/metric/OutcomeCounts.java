package io.murmur.telemetry.metric;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** Counts occurrences of each outcome. Thread-safe. */
public final class OutcomeCounts<E extends Enum<E>> {
    private final Map<E, LongAdder> counts;

    public OutcomeCounts(Class<E> outcomes) {
        counts = new EnumMap<>(outcomes);
        EnumSet.allOf(outcomes).forEach(outcome -> counts.put(outcome, new LongAdder()));
    }

    public void add(E outcome) {
        Objects.requireNonNull(counts.get(outcome)).increment();
    }

    /** Returns all counts, including zeros, so that a rate sees the first increment. */
    public Map<E, Long> snapshot() {
        return counts.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, count -> count.getValue().sum()));
    }
}
