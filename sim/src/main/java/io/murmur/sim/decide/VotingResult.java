package io.murmur.sim.decide;

import java.util.List;

/**
 * What came of a run.
 *
 * @param deciders honest voters that decided
 * @param rounds that the decision took; 0 if there is none
 * @param seconds of virtual time until all honest voters had decided, or until the end
 * @param datagrams that an honest voter sent, on average
 * @param violations of what must hold, whatever liars do
 * @param wallSeconds that the run took
 */
public record VotingResult(
        VotingPlan plan,
        int deciders,
        int rounds,
        double seconds,
        double datagrams,
        List<String> violations,
        double wallSeconds)
        implements RunResult {
    /** Returns whether all honest voters decided, and nothing is wrong with it. */
    public boolean isDecided() {
        return deciders == plan.honest() && violations.isEmpty();
    }

    /** Returns whether the voters kept what they promise. */
    @Override
    public boolean isPassed() {
        return violations.isEmpty() && (isDecided() || !plan.isPromised());
    }

    /** Returns why there is a decision, or why there is none. */
    @Override
    public String why() {
        String happened = violations.isEmpty()
                ? "%,d of %,d honest voters decided".formatted(deciders, plan.honest())
                : violations.getFirst();
        return plan.isPromised()
                ? happened
                : "%,d of %,d voters lie, which is not less than a third: nobody can promise a decision; %s"
                        .formatted(plan.liars(), plan.voters(), happened);
    }
}
