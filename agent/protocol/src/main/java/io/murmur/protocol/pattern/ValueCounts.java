package io.murmur.protocol.pattern;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of the most common values of a topic, most frequent first. Any value that is not listed had at most a
 * fifth of the agents.
 *
 * @param all the number of agents
 */
record ValueCounts(List<Count> largest, int all) {
    private static final int LISTED = 4;

    /** A value, and the number of agents that publish it. */
    record Count(int value, int agents) {}

    static ValueCounts of(Collection<Topic.Sample> samples) {
        Map<Integer, Integer> counts = new HashMap<>();
        samples.forEach(sample -> counts.merge(sample.value(), 1, Integer::sum));
        List<Count> largest = counts.entrySet().stream()
                .map(each -> new Count(each.getKey(), each.getValue()))
                .sorted((a, b) -> b.agents - a.agents)
                .limit(LISTED)
                .toList();
        return new ValueCounts(largest, samples.size());
    }

    Count first() {
        return largest.getFirst();
    }

    /** Returns the second most common value, with no agents if all agree. */
    Count second() {
        return largest.size() > 1 ? largest.get(1) : new Count(0, 0);
    }

    /** Returns the fraction of agents with the most common value, 0..1. */
    double lead() {
        return (double) first().agents / all;
    }

    /** Returns whether at most {@code share} of the agents had a value. {@code share} must be at least a fifth. */
    boolean atMost(double share, int value) {
        return largest.stream().noneMatch(count -> count.value == value && count.agents > share * all);
    }
}
