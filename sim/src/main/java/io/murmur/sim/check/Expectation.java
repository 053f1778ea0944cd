package io.murmur.sim.check;

import java.util.List;

/** Follows one of a scenario's expectations through a run. Unlike a {@link Checker}, it can keep the run going. */
public interface Expectation {
    /** Examines the swarm after a round. */
    void check();

    /** Returns whether the run may end. */
    default boolean isOver() {
        return true;
    }

    /** Returns the violations. Call once, when the run has finished. */
    List<Violation> violations();
}
