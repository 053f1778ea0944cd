package io.murmur.sim.check;

import java.util.ArrayList;
import java.util.List;

/** Checks one invariant throughout a run. It records the first few violations, and counts the rest. */
public abstract class Checker {
    private static final int RECORDED_MAX = 5;

    private final String invariant;
    private final List<Violation> recorded = new ArrayList<>();
    private long count;

    Checker(String invariant) {
        this.invariant = invariant;
    }

    /** Checks the swarm after a round. */
    public abstract void check(ObservedSwarm view);

    final void report(ObservedSwarm view, String what) {
        if (count++ < RECORDED_MAX) {
            recorded.add(new Violation(invariant, view.round(), what));
        }
    }

    /** Returns the violations found so far. */
    public final List<Violation> violations() {
        List<Violation> all = new ArrayList<>(recorded);
        if (count > RECORDED_MAX) {
            all.add(new Violation(invariant, recorded.getLast().round(), "and " + (count - RECORDED_MAX) + " more"));
        }
        return all;
    }
}
