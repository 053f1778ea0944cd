package io.murmur.sim.scenario;

/** Which members an agent knows at startup. */
public enum Bootstrap {
    /** Each agent knows all others. */
    KNOWN,
    /** All agents start at once, and know only a few seeds. */
    SEEDS
}
