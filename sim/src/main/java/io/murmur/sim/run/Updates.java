package io.murmur.sim.run;

import java.util.Arrays;

/**
 * The distribution of the rounds and the time that a run's updates took to reach all live agents.
 *
 * @param count the number of updates
 * @param held how many of them reached all live agents
 * @param p50 the median; this and the next two are -1 if {@code held} is 0
 * @param p99 the 99th percentile
 * @param max the maximum
 * @param p50Nanos the median time from a write until the last agent applied it
 * @param p99Nanos the 99th percentile of that time
 * @param maxNanos the longest
 */
public record Updates(int count, int held, long p50, long p99, long max, long p50Nanos, long p99Nanos, long maxNanos) {
    /**
     * Returns the distribution over {@code count} updates.
     *
     * @param rounds the rounds of each update that reached all live agents
     * @param nanos the time of each of them
     */
    static Updates of(int count, long[] rounds, long[] nanos) {
        if (rounds.length == 0) {
            return new Updates(count, 0, -1, -1, -1, -1, -1, -1);
        }
        long[] sorted = Arrays.stream(rounds).sorted().toArray();
        long[] times = Arrays.stream(nanos).sorted().toArray();
        return new Updates(
                count,
                sorted.length,
                rank(sorted, 0.5),
                rank(sorted, 0.99),
                rank(sorted, 1),
                rank(times, 0.5),
                rank(times, 0.99),
                rank(times, 1));
    }

    private static long rank(long[] sorted, double share) {
        return sorted[Math.max(0, (int) Math.ceil(share * sorted.length) - 1)];
    }
}
