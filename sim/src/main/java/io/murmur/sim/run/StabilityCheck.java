package io.murmur.sim.run;

import io.murmur.sim.check.Violation;
import org.jspecify.annotations.Nullable;

/** A condition that must stay true for a number of rounds after a deadline is met. */
final class StabilityCheck {
    private final String expectation;
    private final Deadline awaited;
    private final int rounds;
    private final Condition condition;
    private long startRound = -1;
    private boolean passed;
    private @Nullable Violation broken;

    /**
     * Creates the check.
     *
     * @param awaited the deadline that must be met first
     * @param rounds how long the condition must then stay true
     */
    StabilityCheck(String expectation, Deadline awaited, int rounds, Condition condition) {
        this.expectation = expectation;
        this.awaited = awaited;
        this.rounds = rounds;
        this.condition = condition;
    }

    /** Evaluates the condition after a round. */
    void check(long round) {
        if (over() || !awaited.met()) {
            return;
        }
        startRound = startRound < 0 ? round : startRound;
        if (!condition.getAsBoolean()) {
            broken = new Violation(
                    expectation, round, "no longer so " + (round - startRound) + " rounds after " + startRound);
        }
        passed = round >= startRound + rounds;
    }

    /** Records a violation if the run has ended before the check is decided. */
    void end(long round) {
        if (!over()) {
            broken = new Violation(expectation, round, "the run ended before it was watched for " + rounds + " rounds");
        }
    }

    /** Returns whether the check is decided. */
    boolean over() {
        return passed || broken != null || awaited.missed() != null;
    }

    @Nullable
    Violation broken() {
        return broken;
    }
}
