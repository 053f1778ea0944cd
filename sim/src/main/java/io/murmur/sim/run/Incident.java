package io.murmur.sim.run;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.murmur.sim.scenario.Fault;

/**
 * An injected fault and the swarm's recovery from it.
 *
 * @param agents the number of agents affected; for a partition, those on the isolated side
 * @param recoveredRounds rounds from the end of the fault until all live agents had every earlier write and an accurate
 *     roster; otherwise {@link #NOT_RECOVERED} or {@link #NOT_MEASURED}
 */
public record Incident(@JsonIgnore Fault fault, int agents, long recoveredRounds) {
    /** The swarm had not recovered by {@code roundsMax}. */
    public static final long NOT_RECOVERED = -1;

    /** The swarm was too large to measure, or the run did not wait for recovery. */
    public static final long NOT_MEASURED = -2;
}
