package io.murmur.sim.run;

import io.murmur.sim.check.Violation;
import org.jspecify.annotations.Nullable;

/** A condition that must become true within a number of rounds. */
final class Deadline {
    private final String expectation;
    private final long startRound;
    private final int rounds;
    private final Condition condition;
    private boolean met;
    private @Nullable Violation missed;

    /**
     * Creates a deadline.
     *
     * @param startRound the round from which to count
     * @param rounds the number of rounds allowed
     */
    Deadline(String expectation, long startRound, int rounds, Condition condition) {
        this.expectation = expectation;
        this.startRound = startRound;
        this.rounds = rounds;
        this.condition = condition;
    }

    /** Evaluates the condition after a round. */
    void check(long round) {
        if (over() || round <= startRound) {
            return;
        }
        met = condition.getAsBoolean();
        if (!met && round >= startRound + rounds) {
            miss(round);
        }
    }

    /** Records a violation if the run has ended with the condition still pending. */
    void end(long round) {
        if (!over()) {
            miss(round);
        }
    }

    private void miss(long round) {
        missed = new Violation(expectation, round, "not within " + rounds + " rounds of round " + startRound);
    }

    /** Returns whether this deadline belongs to the named expectation. */
    boolean isOf(String name) {
        return expectation.equals(name);
    }

    /** Returns whether the condition became true in time. */
    boolean met() {
        return met;
    }

    /** Returns whether the deadline has been met or missed. */
    boolean over() {
        return met || missed != null;
    }

    @Nullable
    Violation missed() {
        return missed;
    }
}
