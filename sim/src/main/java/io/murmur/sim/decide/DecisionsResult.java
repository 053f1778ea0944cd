package io.murmur.sim.decide;

import java.util.List;

/**
 * The result of a {@link DecisionsRun}.
 *
 * @param plan with the questions and faults that the seed drew
 * @param troubles that the seed drew
 * @param questions that agents accepted
 * @param refused questions that agents did not accept
 * @param results questions that got a result
 * @param blocks that the voters decided
 * @param rounds the most that a block took
 * @param seconds of virtual time
 * @param datagrams that an agent sent, on average
 * @param violations of the promises; empty if all held
 * @param wallSeconds that the run took
 */
public record DecisionsResult(
        DecisionsPlan plan,
        List<TroubleKind> troubles,
        int questions,
        int refused,
        int results,
        long blocks,
        int rounds,
        double seconds,
        double datagrams,
        List<String> violations,
        double wallSeconds)
        implements RunResult {
    /** Returns whether every question got exactly one result. */
    @Override
    public boolean isPassed() {
        return violations.isEmpty();
    }

    /** Returns the first violation, or what was decided. */
    @Override
    public String why() {
        return isPassed()
                ? "%,d of %,d questions got a result, in %,d blocks".formatted(results, questions, blocks)
                : violations.getFirst();
    }
}
