package io.murmur.sim.run;

import java.util.Locale;

/** What a run is doing. A round belongs to the first phase that applies. */
public enum Phase {
    /** The swarm is created or restored. */
    SETUP,
    /** Agents join a growing swarm. */
    GROWTH,
    /** The last fault, which may be churn, has yet to end. */
    FAULTS,
    /** The last write is in a later round. */
    WORKLOAD,
    /** Some live agent lacks an update. */
    SPREADING,
    /** The swarm has yet to recover from a fault. */
    RECOVERY,
    /** The run waits for expectations, operations or programs, or for a tree to become quiet. */
    SETTLING,
    /** The checks and measurements that follow the rounds. */
    CHECKS;

    /** Returns the name in tables and JSON. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
