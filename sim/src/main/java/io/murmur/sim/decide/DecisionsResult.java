package io.murmur.sim.decide;

import io.murmur.config.text.Formats;
import java.util.List;
import java.util.Map;

/**
 * The result of a {@link DecisionsRun}.
 *
 * @param plan includes the questions and faults that the seed drew
 * @param troubles the kinds that the seed drew
 * @param questions the number of questions that agents accepted
 * @param refused the number that they rejected
 * @param results the number that got a result
 * @param blocks the length of the chain
 * @param countersigned the number of agents that got a post-quantum certificate
 * @param weights each voter's final percentage of the weight, by name; empty unless the rule has factors
 */
public record DecisionsResult(
        DecisionsPlan plan,
        List<TroubleKind> troubles,
        int questions,
        int refused,
        int results,
        long blocks,
        int countersigned,
        Map<String, Double> weights,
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

    @Override
    public String why() {
        return isPassed()
                ? "%,d of %,d questions got a result, in %s"
                        .formatted(results, questions, Formats.count(blocks, "block"))
                : violations.getFirst();
    }
}
