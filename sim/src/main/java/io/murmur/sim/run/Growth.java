package io.murmur.sim.run;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The cost of forming a tree from seeds.
 *
 * @param groups when all live agents were first in groups of valid size, each with one leader
 * @param tree when they first formed one tree and all were in contact with its root
 */
public record Growth(
        @JsonProperty("groupsFormed") Milestone groups,
        @JsonProperty("treeFormed") Milestone tree) {
    /**
     * The point at which a condition became true.
     *
     * @param rounds rounds after the last join; -1 if it never did
     * @param datagramsPerAgent datagrams sent since the start of the run, including lost ones
     * @param cpuMicrosPerAgent CPU time of all threads until then, including spinning at barriers
     * @param wallSeconds wall-clock time until then
     */
    public record Milestone(
            @JsonProperty("roundsAfterLastJoin") long rounds,
            double datagramsPerAgent,
            double cpuMicrosPerAgent,
            double wallSeconds) {
        /** A condition that never became true. */
        static final Milestone NEVER = new Milestone(-1, 0, 0, 0);
    }

    /** The initial value, before either condition is true. */
    static final Growth NONE = new Growth(Milestone.NEVER, Milestone.NEVER);
}
