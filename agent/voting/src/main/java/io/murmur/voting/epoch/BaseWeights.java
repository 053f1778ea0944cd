package io.murmur.voting.epoch;

import io.murmur.voting.factor.Deductions;
import java.util.Arrays;
import java.util.List;

/** The weights from which factors deduct: the stakes, limited by {@link PrincipalCap}. */
public final class BaseWeights {
    /** The total before the cap: precise, yet its square fits a long. */
    private static final long FINE = 1_000_000_000;

    /** The total after the cap. It bounds the cost of {@link Deductions#limit}. */
    private static final long COARSE = 100_000;

    private BaseWeights() {}

    /** Returns the base weights of voters, all of which have a vote. */
    static long[] of(List<Standing> voters) {
        long[] stakes = scaled(voters.stream().mapToLong(Standing::stake).toArray(), FINE);
        return scaled(PrincipalCap.of(voters).limit(stakes), COARSE);
    }

    /** Returns the most that factors may deduct from all voters of an epoch together, as a share of the base weight. */
    public static double deductible(Epoch epoch) {
        long[] base = of(epoch.voters().stream()
                .filter(voter -> voter.weight() > 0)
                .map(EpochVoter::standing)
                .toList());
        return (double) Deductions.limit(base) / Arrays.stream(base).sum();
    }

    /** Keeps the ratios exact if it can: rounding would put a set with exactly a third just below it, and leave no margin. */
    private static long[] scaled(long[] values, long total) {
        long[] positive = Arrays.stream(values).map(value -> Math.max(1, value)).toArray();
        long divisor = Arrays.stream(positive).reduce(0, WeightRule::commonDivisor);
        long[] reduced = Arrays.stream(positive).map(value -> value / divisor).toArray();
        long sum = Arrays.stream(reduced).sum();
        return Arrays.stream(reduced)
                .map(value -> sum <= total ? value * (total / sum) : Math.max(1, value * total / sum))
                .toArray();
    }
}
