package io.murmur.sim.scenario;

/** The state in which the initial agents start. */
public enum Bootstrap {
    /** Each agent knows all others. */
    KNOWN,
    /** All agents start at once, and know only a few seeds. */
    SEEDS,
    /** The agents form a tree that has long been at rest, with its leaders elected at every level. */
    ELECTED
}
