package io.murmur.protocol.choice;

import org.jspecify.annotations.Nullable;

/**
 * A ranking criterion for a number that agents report. The score rises linearly from {@code worst} to {@code best}, so
 * it depends on no other candidate, and parts of a swarm can choose separately.
 *
 * @param weight 1 to {@value SelectionRequest#WEIGHT_MAX}
 * @param worst the number that scores 0, in millionths; above {@code best} if low numbers are better
 * @param relative whether the range only gives the direction, and must still be {@linkplain #fittedTo fitted}
 */
public record Preference(String name, int weight, long worst, long best, boolean relative) {
    public Preference {
        if (weight < 1 || weight > SelectionRequest.WEIGHT_MAX) {
            throw new IllegalArgumentException("a weight must be 1 to " + SelectionRequest.WEIGHT_MAX);
        }
    }

    /** Prefers high or low numbers, on the scale of the candidates' own extremes. */
    public static Preference relative(String name, int weight, boolean high) {
        return new Preference(name, weight, high ? 0 : 1, high ? 1 : 0, true);
    }

    /** Gives a relative preference the range of the candidates' numbers. */
    public Preference fittedTo(long min, long max) {
        boolean high = best > worst;
        return relative ? new Preference(name, weight, high ? min : max, high ? max : min, false) : this;
    }

    /** Scores a number from 0 to {@link Criterion#BEST}. A missing one scores 0. */
    public double score(@Nullable Long number) {
        if (number == null) {
            return 0;
        }
        long within = Math.clamp(number, Math.min(worst, best), Math.max(worst, best));
        return within == best ? Criterion.BEST : Criterion.BEST * (distance(within, worst) / distance(best, worst));
    }

    /** Subtracts before it rounds, so that large numbers which are close stay distinct. */
    private static double distance(long one, long other) {
        long unsigned = Math.max(one, other) - Math.min(one, other);
        return unsigned >= 0 ? (double) unsigned : 2.0 * (double) (unsigned >>> 1);
    }
}
