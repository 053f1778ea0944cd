package io.murmur.sim.run;

import io.murmur.sim.scenario.Fault;

/**
 * A fault that happened in a run, and how the swarm got over it.
 *
 * @param agents that it hit: of a split, those on the side that is cut off
 * @param recoveredRounds after its end, until all live agents held everything written before and knew who lives; else
 *     {@link #NOT_RECOVERED} or {@link #NOT_MEASURED}
 */
public record Incident(Fault fault, int agents, long recoveredRounds) {
    /** The swarm was not over the fault by {@code roundsMax}. */
    public static final long NOT_RECOVERED = -1;

    /** The swarm was too large to look at, or the run was told not to wait. */
    public static final long NOT_MEASURED = -2;
}
