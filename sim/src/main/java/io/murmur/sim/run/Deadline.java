package io.murmur.sim.run;

import io.murmur.sim.check.Expectation;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A condition that must become true within a number of rounds. */
final class Deadline implements Expectation {
    private final Swarm swarm;
    private final String expectation;
    private final long startRound;
    private final int rounds;
    private final Verdict verdict;
    private boolean met;
    private @Nullable Violation missed;

    /**
     * Creates a deadline.
     *
     * @param startRound the round from which to count
     * @param rounds the number of rounds allowed
     */
    Deadline(Swarm swarm, String expectation, long startRound, int rounds, Verdict verdict) {
        this.expectation = expectation;
        this.startRound = startRound;
        this.rounds = rounds;
        this.verdict = verdict;
        this.swarm = swarm;
    }

    @Override
    public void check() {
        long round = swarm.rounds();
        if (isOver() || round <= startRound) {
            return;
        }
        met = verdict.check();
        if (!met && round >= startRound + rounds) {
            miss(round);
        }
    }

    @Override
    public List<Violation> violations() {
        if (!isOver()) {
            miss(swarm.rounds());
        }
        return missed == null ? List.of() : List.of(missed);
    }

    private void miss(long round) {
        String why = round <= startRound ? "the run ended first" : verdict.describe();
        missed = new Violation(
                expectation, round, "not within " + rounds + " rounds of round " + startRound + "; " + why);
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
    @Override
    public boolean isOver() {
        return met || missed != null;
    }

    @Nullable
    Violation missed() {
        return missed;
    }
}
