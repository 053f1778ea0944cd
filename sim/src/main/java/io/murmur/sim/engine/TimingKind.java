package io.murmur.sim.engine;

/** The time models. */
public enum TimingKind {
    /** Synchronous rounds. */
    LOCKSTEP,
    /** Continuous time: datagrams have latency, and the agents' timers are not synchronised. */
    NETWORK
}
