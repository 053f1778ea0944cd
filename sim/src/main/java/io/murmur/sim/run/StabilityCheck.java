package io.murmur.sim.run;

import io.murmur.sim.check.Expectation;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Deleted keys must stay gone for a number of rounds after a deadline is met. */
final class StabilityCheck implements Expectation {
    private final Swarm swarm;
    private final String expectation;
    private final Deadline awaited;
    private final int rounds;
    private final ResurrectionChecker resurrections;
    private long startRound = -1;
    private boolean passed;
    private @Nullable Violation broken;

    /**
     * Creates the check.
     *
     * @param awaited the deadline that must be met first
     * @param rounds how long the keys must then stay gone
     */
    StabilityCheck(Swarm swarm, String expectation, Deadline awaited, int rounds, ResurrectionChecker resurrections) {
        this.expectation = expectation;
        this.awaited = awaited;
        this.rounds = rounds;
        this.resurrections = resurrections;
        this.swarm = swarm;
    }

    @Override
    public void check() {
        long round = swarm.rounds();
        resurrections.check();
        if (isOver() || !awaited.met()) {
            return;
        }
        startRound = startRound < 0 ? round : startRound;
        if (resurrections.symptom().isPresent()) {
            broken = new Violation(
                    expectation,
                    round,
                    "no longer so " + (round - startRound) + " rounds after " + startRound + "; "
                            + resurrections.symptom().describe());
        }
        passed = round >= startRound + rounds;
    }

    @Override
    public List<Violation> violations() {
        if (!isOver()) {
            broken = new Violation(
                    expectation, swarm.rounds(), "the run ended before it was watched for " + rounds + " rounds");
        }
        return broken == null ? List.of() : List.of(broken);
    }

    /** Returns whether the check is decided. */
    @Override
    public boolean isOver() {
        return passed || broken != null || awaited.missed() != null;
    }
}
