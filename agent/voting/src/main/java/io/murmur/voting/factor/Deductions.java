package io.murmur.voting.factor;

import java.math.BigInteger;
import java.util.Arrays;

/**
 * Turns penalties into weights, so that voters with less than a third of the base weight have less than a third of the
 * result, whatever the penalties are.
 *
 * <p>Let T be the total base weight, and F the most that any set of voters has below a third of it. Penalties only
 * deduct, so such a set keeps at most F. They deduct less than T - 3F in all, so the total stays above 3F.
 */
public final class Deductions {
    /** The penalty that takes a voter's entire weight: 100 percent times a full score. */
    public static final long WHOLE = 100L * Factor.FULL;

    private Deductions() {}

    /** Returns the most that may be deducted from all voters together. The cost is linear in the total weight. */
    public static long limit(long[] base) {
        long total = Arrays.stream(base).sum();
        if (total == 0) {
            return 0;
        }
        // bit s is set if some set of voters has the weight s, below a third
        BigInteger belowThird =
                BigInteger.ONE.shiftLeft(Math.toIntExact((total + 2) / 3)).subtract(BigInteger.ONE);
        BigInteger sums = BigInteger.ONE;
        for (long weight : base) {
            sums = sums.or(sums.shiftLeft(Math.toIntExact(weight))).and(belowThird);
        }
        return total - 3L * (sums.bitLength() - 1) - 1;
    }

    /** Returns the weights. The part of a penalty that all voters share is ignored, since it would only use up the limit. */
    public static long[] apply(long[] base, long[] penalties) {
        long least = Arrays.stream(penalties).min().orElse(0);
        long[] wanted = new long[base.length];
        Arrays.setAll(wanted, voter -> base[voter] * (penalties[voter] - least) / WHOLE);
        long sum = Arrays.stream(wanted).sum();
        if (sum == 0) {
            return base;
        }
        long allowed = Math.min(sum, limit(base));
        long[] weights = new long[base.length];
        Arrays.setAll(weights, voter -> Math.max(1, base[voter] - wanted[voter] * allowed / sum));
        return weights;
    }
}
