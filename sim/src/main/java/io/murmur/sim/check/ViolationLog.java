package io.murmur.sim.check;

import java.util.ArrayList;
import java.util.List;

/** Records a checker's first few violations and counts the rest. */
final class ViolationLog {
    private static final int RECORDED_MAX = 5;

    private final String invariant;
    private final List<Violation> recorded = new ArrayList<>();
    private long count;

    ViolationLog(String invariant) {
        this.invariant = invariant;
    }

    void add(long round, String what) {
        if (count++ < RECORDED_MAX) {
            recorded.add(new Violation(invariant, round, what));
        }
    }

    String invariant() {
        return invariant;
    }

    List<Violation> all() {
        List<Violation> all = new ArrayList<>(recorded);
        if (count > RECORDED_MAX) {
            all.add(new Violation(invariant, recorded.getLast().round(), "and " + (count - RECORDED_MAX) + " more"));
        }
        return all;
    }
}
