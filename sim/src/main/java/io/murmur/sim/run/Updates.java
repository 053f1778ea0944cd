package io.murmur.sim.run;

import java.util.Arrays;

/**
 * Rounds from the write until all live agents held it, over all updates of a run.
 *
 * @param count updates
 * @param held how many of them all live agents came to hold
 * @param p50 the least value that at least half of these do not exceed; -1 if there are none, as in the next two
 * @param p99 the same of 99 %
 * @param max the longest
 * @param maxNanos the longest time until the last agent took one of these in
 */
public record Updates(int count, int held, long p50, long p99, long max, long maxNanos) {
    /**
     * Returns the distribution over so many updates.
     *
     * @param rounds the rounds of each update that all live agents came to hold
     */
    static Updates of(int count, long[] rounds, long maxNanos) {
        if (rounds.length == 0) {
            return new Updates(count, 0, -1, -1, -1, -1);
        }
        long[] sorted = rounds.clone();
        Arrays.sort(sorted);
        return new Updates(
                count, sorted.length, rank(sorted, 0.5), rank(sorted, 0.99), sorted[sorted.length - 1], maxNanos);
    }

    private static long rank(long[] sorted, double share) {
        return sorted[Math.max(0, (int) Math.ceil(share * sorted.length) - 1)];
    }
}
