package io.murmur.sim.scenario;

/** The topology of a swarm. */
public enum Topology {
    /** Every agent knows every other one. */
    FLAT,
    /** Agents form a tree of groups. */
    HIERARCHICAL
}
