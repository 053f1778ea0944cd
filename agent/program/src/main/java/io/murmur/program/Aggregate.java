package io.murmur.program;

/**
 * The figures of a number that agents {@linkplain Context#report report}. All are 0 if no agent reports it.
 *
 * @param count the number of agents whose values are included
 * @param partial whether some agents may be missing, as during a partition
 */
public record Aggregate(String name, int count, double sum, double min, double max, boolean partial) {
    public double mean() {
        return count == 0 ? 0 : sum / count;
    }
}
