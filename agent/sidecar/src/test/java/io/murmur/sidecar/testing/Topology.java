package io.murmur.sidecar.testing;

/** The kind of swarm that a test runs in. */
public enum Topology {
    FLAT,
    /** A tree of at least three groups. */
    TREE;

    /** Returns the settings of a {@link TestSwarm} that has no bystanders. */
    public String settings() {
        return this == TREE ? TestSwarm.TREE : "{}";
    }
}
