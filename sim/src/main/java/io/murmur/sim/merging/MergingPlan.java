package io.murmur.sim.merging;

/**
 * The changes that applications make to values that merge.
 *
 * @param perRound the number of changes before each round of the workload
 * @param names the number of values of each kind
 * @param elements the number of possible elements of a set, and fields of a map
 * @param exact whether the final values must include every accepted change
 * @param compact whether the run continues until all redundant parts are deleted
 */
public record MergingPlan(int perRound, int names, int elements, boolean exact, boolean compact) {
    /** No changes. */
    public static final MergingPlan NONE = new MergingPlan(0, 2, 8, true, false);
}
