package io.murmur.sim.sweep;

import java.util.List;

/**
 * The mean of a figure over several runs, with its 95 % confidence interval.
 *
 * @param runs the number of runs that produced the figure
 * @param low the lower bound; NaN if unknown
 * @param high the upper bound; NaN if unknown
 */
public record Estimate(int runs, double mean, double low, double high) {
    /** The 97.5 % quantile of the standard normal distribution. */
    private static final double NORMAL = 1.959963984540054;

    /** Estimates a mean from at least one value, using Student's t. The interval is unknown for a single value. */
    public static Estimate of(List<Double> values) {
        int runs = values.size();
        double mean = values.stream().mapToDouble(value -> value).average().orElseThrow();
        double squares = values.stream()
                .mapToDouble(value -> (value - mean) * (value - mean))
                .sum();
        double half = runs == 1 ? Double.NaN : quantile(runs - 1) * Math.sqrt(squares / (runs - 1) / runs);
        return new Estimate(runs, mean, mean - half, mean + half);
    }

    /**
     * Estimates a proportion from values that are 0 or 1. Uses the Wilson score interval (1927), which remains valid
     * when all values are equal.
     */
    public static Estimate ofProportion(List<Double> values) {
        int runs = values.size();
        double share = values.stream().mapToDouble(value -> value).average().orElseThrow();
        double square = NORMAL * NORMAL / runs;
        double middle = (share + square / 2) / (1 + square);
        double half = Math.sqrt(share * (1 - share) * square + square * square / 4) / (1 + square);
        return new Estimate(runs, share, Math.max(0, middle - half), Math.min(1, middle + half));
    }

    /** Returns whether the interval is known. */
    public boolean isBounded() {
        return !Double.isNaN(low);
    }

    /** Returns whether the interval is symmetric about the mean. */
    boolean isSymmetric() {
        return Math.abs(low + high - 2 * mean) <= 1e-9 * Math.max(1, Math.abs(mean));
    }

    /**
     * Returns the 97.5 % quantile of Student's t, by expansion 26.7.5 of Abramowitz and Stegun. The error is below 0.2
     * % for three or more degrees of freedom.
     */
    static double quantile(int freedom) {
        double x = NORMAL;
        double n = freedom;
        return switch (freedom) {
            case 1 -> Math.tan(0.475 * Math.PI);
            case 2 -> 0.95 * Math.sqrt(2 / (4 * 0.975 * 0.025));
            default -> {
                double first = (Math.pow(x, 3) + x) / 4;
                double second = (5 * Math.pow(x, 5) + 16 * Math.pow(x, 3) + 3 * x) / 96;
                double third = (3 * Math.pow(x, 7) + 19 * Math.pow(x, 5) + 17 * Math.pow(x, 3) - 15 * x) / 384;
                double fourth = (79 * Math.pow(x, 9)
                                + 776 * Math.pow(x, 7)
                                + 1_482 * Math.pow(x, 5)
                                - 1_920 * Math.pow(x, 3)
                                - 945 * x)
                        / 92_160;
                yield x + first / n + second / (n * n) + third / Math.pow(n, 3) + fourth / Math.pow(n, 4);
            }
        };
    }
}
