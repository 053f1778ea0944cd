package io.murmur.hierarchical.voting.epoch;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * How weights follow from the standing of voters. The epoch names its rule, so all agents compute the same. A rule uses whole
 * numbers alone, which are the same on every machine.
 */
public enum WeightRule {
    /** A vote counts as much as the voter's stake. */
    STAKE(1) {
        @Override
        long[] shares(List<Standing> voters) {
            return voters.stream().mapToLong(Standing::stake).toArray();
        }
    },
    /** 40 % by stake, 40 % by honesty, 20 % by presence, as far as {@link PrincipalCap} lets it. */
    BALANCED(2) {
        @Override
        long[] shares(List<Standing> voters) {
            long[] shares = new long[voters.size()];
            add(shares, voters, Standing::stake, 40);
            add(shares, voters, Standing::honesty, 40);
            add(shares, voters, Standing::presence, 20);
            return PrincipalCap.of(voters).limit(shares);
        }
    };

    /** All of the weight, before shares are made as small as they can be. */
    private static final long ALL = 1_000_000;

    private static final List<WeightRule> RULES = List.of(values());

    private final int number;

    WeightRule(int number) {
        this.number = number;
    }

    /** Returns how much the vote of each counts in comparison with the others. All of them have a vote. */
    abstract long[] shares(List<Standing> voters);

    /** Adds the part of the weight that is given by one measure. */
    private static void add(long[] shares, List<Standing> voters, ToIntFunction<Standing> measure, int percent) {
        long sum = voters.stream().mapToInt(measure).asLongStream().sum();
        for (int i = 0; i < shares.length; i++) {
            long part = sum == 0 ? 1 : measure.applyAsInt(voters.get(i));
            shares[i] += ALL / 100 * percent * part / (sum == 0 ? shares.length : sum);
        }
    }

    /** Returns the weights of voters, 0 for those that have no vote. They are as small as they can be. */
    int[] weights(List<Standing> voters) {
        List<Standing> voting = voters.stream().filter(WeightRule::votes).toList();
        long[] shares = shares(voting);
        long divisor = Math.max(1, Arrays.stream(shares).reduce(0, WeightRule::commonDivisor));
        int[] weights = new int[voters.size()];
        int next = 0;
        for (int i = 0; i < weights.length; i++) {
            weights[i] = votes(voters.get(i)) ? Math.toIntExact(shares[next++] / divisor) : 0;
        }
        return weights;
    }

    private static boolean votes(Standing voter) {
        return voter.stake() > 0 && !voter.isBarred();
    }

    private static long commonDivisor(long one, long other) {
        return other == 0 ? one : commonDivisor(other, one % other);
    }

    int number() {
        return number;
    }

    /** Returns the rule with a number, or null. */
    static @Nullable WeightRule of(int number) {
        return RULES.stream().filter(rule -> rule.number == number).findFirst().orElse(null);
    }
}
