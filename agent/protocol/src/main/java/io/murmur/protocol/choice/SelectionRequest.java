package io.murmur.protocol.choice;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parameters of an agent selection.
 *
 * @param count the number of agents, 1 to {@value #COUNT_MAX}
 * @param weights the weight of each criterion, 1 to {@value #WEIGHT_MAX}; empty to rank all agents equally
 * @param apart whether to spread the agents across zones
 * @param context seeds the tie-break, so that different tasks get different agents; for example a job name
 * @param preferences the criteria for reported numbers; with {@code weights}, at most {@value #CRITERIA_MAX}
 */
public record SelectionRequest(
        int count, SortedMap<Criterion, Integer> weights, boolean apart, String context, List<Preference> preferences) {
    public static final int COUNT_MAX = 100;
    public static final int WEIGHT_MAX = 100;
    public static final int CRITERIA_MAX = 8;

    public SelectionRequest {
        if (count < 1 || count > COUNT_MAX) {
            throw new IllegalArgumentException("count must be 1 to " + COUNT_MAX + ", not " + count);
        }
        if (weights.values().stream().anyMatch(weight -> weight < 1 || weight > WEIGHT_MAX)) {
            throw new IllegalArgumentException("a weight must be 1 to " + WEIGHT_MAX);
        }
        if (weights.size() + preferences.size() > CRITERIA_MAX) {
            throw new IllegalArgumentException("a choice has at most " + CRITERIA_MAX + " criteria");
        }
        preferences = List.copyOf(preferences);
        weights = Collections.unmodifiableSortedMap(new TreeMap<>(weights));
    }

    public SelectionRequest(int count, Map<Criterion, Integer> weights, boolean apart, String context) {
        this(count, new TreeMap<>(weights), apart, context, List.of());
    }

    public SelectionRequest with(List<Preference> others) {
        return new SelectionRequest(count, weights, apart, context, others);
    }
}
