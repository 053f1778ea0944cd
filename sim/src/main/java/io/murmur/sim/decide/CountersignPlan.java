package io.murmur.sim.decide;

import java.util.List;

/**
 * Makes a {@link DecisionsRun} end with post-quantum certificates. Agents are identified by index.
 *
 * @param silent the agents that ignore countersigning
 * @param forging the agents that respond with their attested key and an invalid signature
 */
public record CountersignPlan(List<Integer> silent, List<Integer> forging) {

    boolean isHonest(int agent) {
        return !silent.contains(agent) && !forging.contains(agent);
    }
}
