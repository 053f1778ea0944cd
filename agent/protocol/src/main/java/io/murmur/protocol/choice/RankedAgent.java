package io.murmur.protocol.choice;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An agent that may be chosen, and why.
 *
 * @param condition what it tells of itself; null if it tells nothing, and then each criterion gives it 0
 * @param score the mean of the scores by their weights
 * @param chance decides between equals
 */
public record RankedAgent(Member member, @Nullable AgentCondition condition, int score, long chance) {
    private static final List<Criterion> CRITERIA = List.of(Criterion.values());

    /** The best first. */
    static final Comparator<RankedAgent> BEST_FIRST = (one, other) -> {
        int byScore = Integer.compare(other.score, one.score);
        int byChance = byScore != 0 ? byScore : Long.compareUnsigned(other.chance, one.chance);
        return byChance != 0 ? byChance : Long.compareUnsigned(one.member.id(), other.member.id());
    };

    /** @param weights of the criteria that matter */
    static RankedAgent of(
            Member member, @Nullable AgentCondition condition, Map<Criterion, Integer> weights, long seed) {
        int sum = 0;
        int all = 0;
        for (Criterion criterion : CRITERIA) {
            int weight = weights.getOrDefault(criterion, 0);
            sum += weight == 0 ? 0 : weight * score(criterion, condition);
            all += weight;
        }
        return new RankedAgent(
                member, condition, all == 0 ? 0 : sum / all, SplitMix64.next(seed ^ SplitMix64.next(member.id())));
    }

    private static int score(Criterion criterion, @Nullable AgentCondition condition) {
        return condition == null ? 0 : criterion.score(condition);
    }

    /** Returns the score by each criterion of a wish. */
    public SortedMap<Criterion, Integer> scores(ChoiceWish wish) {
        SortedMap<Criterion, Integer> scores = new TreeMap<>();
        wish.weights().keySet().forEach(criterion -> scores.put(criterion, score(criterion, condition)));
        return scores;
    }
}
