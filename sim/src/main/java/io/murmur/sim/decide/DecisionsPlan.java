package io.murmur.sim.decide;

import io.murmur.config.Copy;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.voting.chain.DecisionSettings;
import io.murmur.voting.epoch.Epoch;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The input of one {@link DecisionsRun}. Times are relative to when all agents know the first voters.
 *
 * @param voters the number of initial voters, indexed from 0
 * @param observers the number of agents without a vote, indexed after the voters
 * @param tree the settings of the tree of groups; null for a flat swarm
 * @param nat the fraction of the agents, after the first three, that are each behind a router
 * @param troubles the kinds from which each seed draws further questions and faults
 * @param countersign null unless the run ends with post-quantum certificates
 */
public record DecisionsPlan(
        int voters,
        int observers,
        DecisionSettings settings,
        @Nullable HierarchySettings tree,
        double nat,
        List<QuestionBatch> questions,
        List<DecisionsFault> faults,
        Set<TroubleKind> troubles,
        @Nullable CountersignPlan countersign,
        long seed) {
    /** The number of voters unless a scenario or an option sets it. */
    public static final int VOTERS_DEFAULT = 4;

    /** The retention for plans with troubles. Agents prune within seconds instead of after hundreds of blocks. */
    public static final DecisionSettings SHORT_MEMORY = DecisionSettings.LOCAL.withRetention(8, 56);

    /** Rejects plans that cannot be simulated. */
    public DecisionsPlan {
        questions = List.copyOf(questions);
        faults = List.copyOf(faults);
        troubles = Set.copyOf(troubles);
        if (voters < 1 || voters > Epoch.VOTERS_MAX) {
            throw new IllegalArgumentException(voters + " voters are not within 1 to " + Epoch.VOTERS_MAX);
        }
        if (!troubles.isEmpty() && observers < observersForTroubles(voters)) {
            throw new IllegalArgumentException(
                    "troubles among " + voters + " voters need " + observersForTroubles(voters) + " observers");
        }
    }

    /** Returns a plan in which the seed determines all questions and faults. */
    public static DecisionsPlan of(int voters, Set<TroubleKind> troubles) {
        return new DecisionsPlan(
                voters, observersForTroubles(voters), SHORT_MEMORY, null, 0, List.of(), List.of(), troubles, null, 1);
    }

    /** Returns enough observers to replace a quorum of the voters, and one that never votes. */
    public static int observersForTroubles(int voters) {
        return quorum(voters) + 1;
    }

    static int quorum(int voters) {
        return 2 * voters / 3 + 1;
    }

    /** Returns the name of an agent in scenarios and reports: v0, v1, ... for the first voters, and o0, o1, ... for observers. */
    public static String name(int index, int voters) {
        return index < voters ? "v" + index : "o" + (index - voters);
    }

    /** Returns a copy with another seed. */
    public DecisionsPlan withSeed(long other) {
        return Copy.with(this, DecisionsPlan::seed, other);
    }

    /** Returns the total number of agents. */
    int agents() {
        return voters + observers;
    }

    /** Returns a copy with the drawn questions and faults instead of its troubles. */
    DecisionsPlan with(List<QuestionBatch> drawnQuestions, List<DecisionsFault> drawnFaults) {
        return Copy.of(this)
                .set(
                        DecisionsPlan::questions,
                        Stream.concat(questions.stream(), drawnQuestions.stream())
                                .toList())
                .set(
                        DecisionsPlan::faults,
                        Stream.concat(faults.stream(), drawnFaults.stream()).toList())
                .set(DecisionsPlan::troubles, Set.of())
                .build();
    }

    /** Returns when the last fault ends and the last question is due. */
    long calmNanos() {
        LongStream ends = faults.stream()
                .map(DecisionsFault::span)
                .mapToLong(span -> span.isEndless() ? span.fromNanos() : span.toNanos());
        return LongStream.concat(ends, questions.stream().mapToLong(QuestionBatch::dueNanos))
                .max()
                .orElse(0);
    }
}
