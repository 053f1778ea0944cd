package io.murmur.sidecar.testing;

/** The kind of swarm that a test runs in. */
public enum Topology {
    FLAT,
    /** A tree of at least three groups. */
    TREE
}
