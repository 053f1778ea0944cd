package io.murmur.voting.factor;

import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.QuestionOutcome;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.agreement.VoterSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the factors in the blocks of one epoch. A proposer can omit voters and their answers from its blocks, so
 * what rests on that is the weighted median of the proposers' figures, and is known only if they form a quorum.
 *
 * @param seed determines the epoch's order of proposers
 */
public record Conduct(VoterSet voters, Hash seed, List<Block> blocks) {
    /** Stands for a value that the blocks do not show. */
    public static final int UNKNOWN = -1;

    /** Returns each voter's value from 0 to {@link Factor#FULL}, or {@link #UNKNOWN}. */
    public int[] measure(Factor factor) {
        return switch (factor) {
            case PRESENCE -> medians(heard());
            case SPEED -> medians(answered(result -> result.outcome() == QuestionOutcome.DECIDED));
            // a question that no honest voter answered may never have reached them
            case PARTICIPATION ->
                medians(answered(result -> voters.hasHonest(voters.total() - result.weight(0, voters))));
            case AGREEMENT -> agreement();
            case PROPOSALS -> proposals();
            case ACCURACY -> accuracy();
            case TENURE, HONESTY -> each(_ -> Factor.FULL);
        };
    }

    /** Returns whether the blocks show presence, which needs a quorum of proposers. */
    public boolean isRepresentative() {
        return isQuorum(heard());
    }

    private int[] each(IntUnaryOperator value) {
        return IntStream.range(0, voters.size()).map(value).toArray();
    }

    private static int share(long part, long whole) {
        return whole == 0 ? UNKNOWN : (int) (part * Factor.FULL / whole);
    }

    private Map<Integer, int[]> heard() {
        return figures(block -> Stream.of(block.report().heard()).filter(heard -> !heard.isEmpty()), BitSet::get);
    }

    private Map<Integer, int[]> answered(Predicate<QuestionResult> counts) {
        return figures(block -> block.results().stream().filter(counts), (result, voter) -> result.answer(voter) > 0);
    }

    /** Returns, for each proposer, the share of the samples in its blocks that include each voter. */
    private <T> Map<Integer, int[]> figures(Function<Block, Stream<T>> samples, BiPredicate<T, Integer> includes) {
        Map<Integer, List<T>> byProposer = new TreeMap<>();
        for (Block block : blocks) {
            samples.apply(block)
                    .forEach(sample -> byProposer
                            .computeIfAbsent(block.report().proposer(), _ -> new ArrayList<>())
                            .add(sample));
        }
        Map<Integer, int[]> figures = new TreeMap<>();
        byProposer.forEach((proposer, own) -> figures.put(
                proposer,
                each(voter -> share(
                        own.stream()
                                .filter(sample -> includes.test(sample, voter))
                                .count(),
                        own.size()))));
        return figures;
    }

    private long weight(Map<Integer, int[]> figures) {
        return figures.keySet().stream().mapToLong(voters::weight).sum();
    }

    private boolean isQuorum(Map<Integer, int[]> figures) {
        return voters.isQuorum(weight(figures));
    }

    private int[] medians(Map<Integer, int[]> figures) {
        return isQuorum(figures) ? each(voter -> median(figures, voter)) : each(_ -> UNKNOWN);
    }

    private int median(Map<Integer, int[]> figures, int voter) {
        List<Map.Entry<Integer, int[]>> ascending = new ArrayList<>(figures.entrySet());
        ascending.sort(Comparator.comparingInt(figure -> figure.getValue()[voter]));
        long all = weight(figures);
        long sum = 0;
        for (Map.Entry<Integer, int[]> figure : ascending) {
            sum += voters.weight(figure.getKey());
            if (2 * sum > all) {
                return figure.getValue()[voter];
            }
        }
        return 0;
    }

    /** Counts only signed dissent, so a proposer cannot lower a score by omitting answers. */
    private int[] agreement() {
        List<QuestionResult> decided = blocks.stream()
                .flatMap(block -> block.results().stream())
                .filter(result -> result.outcome() == QuestionOutcome.DECIDED)
                .toList();
        return each(voter -> share(
                decided.stream()
                        .filter(result -> result.answer(voter) == 0 || result.answer(voter) == result.choice())
                        .count(),
                decided.size()));
    }

    /** Every voter that precedes a block's proposer in the order of its height missed a turn. */
    private int[] proposals() {
        int[] turns = new int[voters.size()];
        int[] decided = new int[voters.size()];
        for (Block block : blocks) {
            for (int voter : voters.proposers(seed, block.height())) {
                turns[voter]++;
                if (voter == block.report().proposer()) {
                    decided[voter]++;
                    break;
                }
            }
        }
        return each(voter -> share(decided[voter], turns[voter]));
    }

    private int[] accuracy() {
        Map<Integer, int[]> figures = heard();
        int[] medians = medians(figures);
        return each(proposer -> {
            int[] own = figures.get(proposer);
            return own == null || medians[proposer] == UNKNOWN
                    ? UNKNOWN
                    : Factor.FULL
                            - Arrays.stream(each(voter -> Math.abs(own[voter] - medians[voter])))
                                            .sum()
                                    / own.length;
        });
    }
}
