package io.murmur.sim.check;

import org.jspecify.annotations.Nullable;

/**
 * What the checks of the invariants have covered.
 *
 * @param rounds the rounds that were checked, including those of recovery
 * @param agents the agents that were checked in the last of them
 * @param sample null if those are all agents
 * @param statesRehashed the distinct states whose hashes and seals were recomputed
 */
public record Coverage(long rounds, int agents, @Nullable Parts sample, int statesRehashed) {
    /** What a {@link Sample} holds besides its evenly spaced agents. The parts overlap. */
    public record Parts(int wholeGroups, int leaders, int touchedByFaults) {}
}
