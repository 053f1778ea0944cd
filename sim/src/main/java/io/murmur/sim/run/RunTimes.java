package io.murmur.sim.run;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;

/**
 * The length of a whole run, including the rounds that wait for recovery or for a quiet tree.
 *
 * @param swarmSeconds simulated time
 * @param phaseSeconds the wall-clock time of each phase that occurred, in the order of {@link Phase}
 */
public record RunTimes(
        @JsonProperty("totalRounds") long rounds,
        @JsonProperty("totalSwarmSeconds") double swarmSeconds,
        Map<Phase, Double> phaseSeconds) {
    public double wallSeconds() {
        return phaseSeconds.values().stream().mapToDouble(Double::doubleValue).sum();
    }
}
