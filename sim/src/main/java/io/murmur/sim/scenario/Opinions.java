package io.murmur.sim.scenario;

/** What each agent says under a name of its own, about once in 10 s. Agents that see patterns in it are tested with these. */
public enum Opinions {
    /** Agents say nothing of this kind. */
    NONE,
    /** Each agent changes its mind at random. */
    CALM,
    /** Half of the agents write at the same moments. */
    LOCKSTEP,
    /** One agent after the other is convinced. */
    CONVERGENCE,
    /** All agree, until half of them change their minds. */
    SPLIT,
    /** Agents say similar numbers, and one of them a very different one. */
    ANOMALY,
    /** Agents differ, until all move to one opinion. */
    HERDING
}
