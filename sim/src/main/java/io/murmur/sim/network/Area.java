package io.murmur.sim.network;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A set of regions.
 *
 * @param world all regions
 * @param chosen the indices of the regions in the area; empty for all of them
 */
public record Area(Regions world, Set<Integer> chosen) {
    public Area {
        chosen = Set.copyOf(chosen);
    }

    /** Returns the area of the named regions, or of all regions if {@code names} is empty. */
    public static Area of(Regions world, List<String> names) {
        return new Area(world, names.stream().map(world.names()::indexOf).collect(Collectors.toSet()));
    }

    /** Returns whether the area is unrestricted. */
    public boolean isWorld() {
        return chosen.isEmpty();
    }

    /** Returns whether an agent is in the area. */
    public boolean contains(int agent) {
        return isWorld() || has(world.of(agent));
    }

    /** Returns whether a region belongs to the area. */
    boolean has(int region) {
        return isWorld() || chosen.contains(region);
    }
}
