package io.murmur.sim.scenario;

/** A workload for testing pattern detection. Each agent writes an opinion to its own key about every 10 s. */
public enum Opinions {
    /** Agents write no opinions. */
    NONE,
    /** Each agent changes its opinion at random. */
    CALM,
    /** Half of the agents write at the same instants. */
    LOCKSTEP,
    /** Agents adopt one opinion, one after another. */
    CONVERGENCE,
    /** All agree, until half of them change their opinion. */
    SPLIT,
    /** Agents write similar numbers, except for one outlier. */
    ANOMALY,
    /** Opinions differ, until all agents move to the same one. */
    HERDING
}
