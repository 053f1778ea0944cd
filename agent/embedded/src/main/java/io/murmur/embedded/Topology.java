package io.murmur.embedded;

/** The shape of a swarm, which must be the same at all its agents. */
public enum Topology {
    /** Every agent knows all others. There are no leaders. */
    FLAT,
    /** A tree of groups, each with a leader, and one leader of the swarm. */
    HIERARCHICAL
}
