package io.murmur.sim.search;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The scenarios that a search draws from.
 *
 * @param tree whether the swarm is a tree, or null for either
 * @param late whether all scenarios are trees with late agents, pauses and lost disks
 * @param data whether all scenarios are small swarms whose data is at risk, or none is; null for some
 * @param deep whether all scenarios are deep trees of tiny groups, or none is; null for some
 * @param jobs whether all scenarios have jobs, or none has; null for some
 * @param floods whether all scenarios have a flood, or none has; null for some
 * @param rotations whether all scenarios rotate the swarm's key, or none does; null for some
 * @param settings the keys under {@code settings} that all scenarios have, or null to draw them
 * @param overrides values that replace drawn ones, by their paths
 */
public record Space(
        int agentsMin,
        int agentsMax,
        @Nullable Boolean tree,
        boolean late,
        @Nullable Boolean data,
        @Nullable Boolean deep,
        @Nullable Boolean jobs,
        @Nullable Boolean floods,
        @Nullable Boolean rotations,
        @Nullable Map<String, Object> settings,
        Map<String, String> overrides) {
    public static final int AGENTS_MIN = 3;
    public static final int AGENTS_MAX = 400;

    /** The space without any option. */
    public static final Space DEFAULT =
            new Space(AGENTS_MIN, AGENTS_MAX, null, false, null, null, null, null, null, null, Map.of());
}
