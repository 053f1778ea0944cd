package io.murmur.sim.scenario;

import io.murmur.sim.engine.Plan;

/** The state in which the initial agents start. */
public enum Bootstrap {
    /** Each agent knows its peers, and is active: it gossips in every round. A tree has yet to elect leaders. */
    KNOWN,
    /** All agents start at once, and know only a few seeds. */
    SEEDS,
    /** The agents form a tree that has long been at rest, with its leaders elected at every level. */
    ELECTED,
    /** The swarm has long been at rest, so gossip has backed off. In a tree, this is {@link #ELECTED}. */
    RESTING;

    /** Returns the start of a swarm whose scenario names none. */
    public static Bootstrap defaultFor(Topology topology, int agents, Tuning tuning) {
        return topology == Topology.HIERARCHICAL && Plan.canStartElected(agents, tuning.hierarchy()) ? ELECTED : KNOWN;
    }

    /** Returns whether the swarm starts as if it had long been idle. */
    public boolean isAtRest() {
        return this == ELECTED || this == RESTING;
    }
}
