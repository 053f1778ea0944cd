package io.murmur.sim.check;

import java.util.List;

/** Checks one invariant throughout a run. */
public interface Checker {
    /** Returns the invariant's name. */
    String invariant();

    /** Checks the swarm after a round. */
    void check(ObservedSwarm view);

    /** Returns the violations found so far. */
    List<Violation> violations();
}
