package io.murmur.telemetry.metric;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** Counts how often each outcome of something has come. For any thread. */
public final class OutcomeCounts<E extends Enum<E>> {
    private final Map<E, LongAdder> counts;

    public OutcomeCounts(Class<E> outcomes) {
        counts = new EnumMap<>(outcomes);
        EnumSet.allOf(outcomes).forEach(outcome -> counts.put(outcome, new LongAdder()));
    }

    public void add(E outcome) {
        Objects.requireNonNull(counts.get(outcome)).increment();
    }

    /** Returns the counts of all outcomes. A series that begins at 0 shows its first rise. */
    public Map<E, Long> now() {
        return counts.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, count -> count.getValue().sum()));
    }
}
