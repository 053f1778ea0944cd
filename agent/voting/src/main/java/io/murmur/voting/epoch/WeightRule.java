package io.murmur.voting.epoch;

import io.murmur.voting.factor.Deductions;
import io.murmur.voting.factor.FactorRule;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Computes weights from standings. The epoch names its rule, and rules use only integer arithmetic, so all agents
 * compute the same weights.
 */
public enum WeightRule {
    /** Weight is proportional to stake. */
    STAKE(1) {
        @Override
        long[] shares(List<Standing> voters, FactorRule factors) {
            return voters.stream().mapToLong(Standing::stake).toArray();
        }
    },
    /** 40 % stake, 40 % honesty and 20 % presence, limited by {@link PrincipalCap}. */
    BALANCED(2) {
        @Override
        long[] shares(List<Standing> voters, FactorRule factors) {
            long[] shares = new long[voters.size()];
            add(shares, voters, Standing::stake, 40);
            add(shares, voters, Standing::honesty, 40);
            add(shares, voters, Standing::presence, 20);
            return PrincipalCap.of(voters).limit(shares);
        }
    },

    /** {@link BaseWeights}, less bounded {@link Deductions} for the epoch's factors. */
    FACTORS(3) {
        @Override
        long[] shares(List<Standing> voters, FactorRule factors) {
            long[] penalties = voters.stream()
                    .mapToLong(voter -> factors.penalty(voter.scores()))
                    .toArray();
            return Deductions.apply(BaseWeights.of(voters), penalties);
        }
    };

    /** The total of all shares before they are reduced. */
    private static final long ALL = 1_000_000;

    private static final List<WeightRule> RULES = List.of(values());

    private final int number;

    WeightRule(int number) {
        this.number = number;
    }

    /** Returns the relative weights of voters, all of which have a vote. */
    abstract long[] shares(List<Standing> voters, FactorRule factors);

    /** Adds the part of each share that one measure contributes. */
    private static void add(long[] shares, List<Standing> voters, ToIntFunction<Standing> measure, int percent) {
        long sum = voters.stream().mapToInt(measure).asLongStream().sum();
        for (int i = 0; i < shares.length; i++) {
            long part = sum == 0 ? 1 : measure.applyAsInt(voters.get(i));
            shares[i] += ALL / 100 * percent * part / (sum == 0 ? shares.length : sum);
        }
    }

    /** Returns the weights, reduced to lowest terms; 0 for voters without a vote. */
    int[] weights(List<Standing> voters, FactorRule factors) {
        List<Standing> voting = voters.stream().filter(WeightRule::votes).toList();
        long[] shares = shares(voting, factors);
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

    static long commonDivisor(long one, long other) {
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
