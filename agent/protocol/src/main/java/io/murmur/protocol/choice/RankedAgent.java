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
 * @param numbers those of its reported numbers that the request names, in millionths
 * @param score the weighted mean of the criterion scores
 * @param tieBreak the rendezvous hash that orders equal scores
 */
public record RankedAgent(
        Member member, @Nullable AgentCondition condition, Map<String, Long> numbers, double score, long tieBreak) {
    private static final List<Criterion> CRITERIA = List.of(Criterion.values());

    static final Comparator<RankedAgent> BEST_FIRST = (one, other) -> {
        int byScore = Double.compare(other.score, one.score);
        // the worst number scores 0 too, but is better than none
        int byNumbers = byScore != 0 ? byScore : Integer.compare(other.numbers.size(), one.numbers.size());
        int byTieBreak = byNumbers != 0 ? byNumbers : Long.compareUnsigned(other.tieBreak, one.tieBreak);
        return byTieBreak != 0 ? byTieBreak : Long.compareUnsigned(one.member.id(), other.member.id());
    };

    static RankedAgent of(
            Member member,
            @Nullable AgentCondition condition,
            Map<String, Long> numbers,
            Map<Criterion, Integer> weights,
            List<Preference> preferences,
            long seed) {
        int sum = 0;
        int totalWeight = 0;
        for (Criterion criterion : CRITERIA) {
            int weight = weights.getOrDefault(criterion, 0);
            sum += weight == 0 ? 0 : weight * score(criterion, condition);
            totalWeight += weight;
        }
        double exactSum = sum;
        for (Preference preference : preferences) {
            exactSum += preference.weight() * preference.score(numbers.get(preference.name()));
            totalWeight += preference.weight();
        }
        // Load and latency alone are rounded down, so that all releases make the same choice.
        int rounded = totalWeight == 0 ? 0 : sum / totalWeight;
        return new RankedAgent(
                member,
                condition,
                numbers,
                preferences.isEmpty() ? rounded : exactSum / totalWeight,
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
