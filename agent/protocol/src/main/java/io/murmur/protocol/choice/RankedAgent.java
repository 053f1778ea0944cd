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
 * A candidate and its score.
 *
 * @param condition its published condition; null if it has none, which scores 0 on every criterion
 * @param score the weighted mean of the criterion scores
 * @param tieBreak the rendezvous hash that orders equal scores
 */
public record RankedAgent(Member member, @Nullable AgentCondition condition, int score, long tieBreak) {
    private static final List<Criterion> CRITERIA = List.of(Criterion.values());

    static final Comparator<RankedAgent> BEST_FIRST = (one, other) -> {
        int byScore = Integer.compare(other.score, one.score);
        int byTieBreak = byScore != 0 ? byScore : Long.compareUnsigned(other.tieBreak, one.tieBreak);
        return byTieBreak != 0 ? byTieBreak : Long.compareUnsigned(one.member.id(), other.member.id());
    };

    static RankedAgent of(
            Member member, @Nullable AgentCondition condition, Map<Criterion, Integer> weights, long seed) {
        int sum = 0;
        int totalWeight = 0;
        for (Criterion criterion : CRITERIA) {
            int weight = weights.getOrDefault(criterion, 0);
            sum += weight == 0 ? 0 : weight * score(criterion, condition);
            totalWeight += weight;
        }
        return new RankedAgent(
                member,
                condition,
                totalWeight == 0 ? 0 : sum / totalWeight,
                SplitMix64.next(seed ^ SplitMix64.next(member.id())));
    }

    private static int score(Criterion criterion, @Nullable AgentCondition condition) {
        return condition == null ? 0 : criterion.score(condition);
    }

    /** Returns the score for each criterion of a request. */
    public SortedMap<Criterion, Integer> scores(SelectionRequest request) {
        SortedMap<Criterion, Integer> scores = new TreeMap<>();
        request.weights().keySet().forEach(criterion -> scores.put(criterion, score(criterion, condition)));
        return scores;
    }
}
