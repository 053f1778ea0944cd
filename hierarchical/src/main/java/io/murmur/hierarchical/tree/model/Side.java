package io.murmur.hierarchical.tree.model;

/**
 * One half of a split. Each agent derives its half from its own location, even if the leader does not know the agent.
 *
 * @param pivot the lowest location of the upper half
 */
public record Side(Location pivot, boolean upper) {
    /** Returns whether a location is on this side. */
    public boolean holds(Location location) {
        return upper == (location.compareTo(pivot) >= 0);
    }

    /** Returns the other half. */
    public Side opposite() {
        return new Side(pivot, !upper);
    }
}
