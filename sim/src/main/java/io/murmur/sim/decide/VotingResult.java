package io.murmur.sim.decide;

import java.util.List;

/**
 * The result of a {@link VotingRun}.
 *
 * @param deciders the number of honest voters that decided
 * @param seconds the virtual time until all honest voters had decided, or until the run ended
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
    /** Returns whether all honest voters decided without violating an invariant. */
    public boolean isDecided() {
        return deciders == plan.honest() && violations.isEmpty();
    }

    @Override
    public boolean isPassed() {
        return violations.isEmpty() && (isDecided() || !plan.isGuaranteed());
    }

    @Override
    public String why() {
        String happened = violations.isEmpty()
                ? "%,d of %,d honest voters decided".formatted(deciders, plan.honest())
                : violations.getFirst();
        return plan.isGuaranteed()
                ? happened
                : "%,d of %,d voters lie, which is not less than a third: nobody can promise a decision; %s"
                        .formatted(plan.liars(), plan.voters(), happened);
    }
}
