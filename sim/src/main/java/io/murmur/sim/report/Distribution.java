package io.murmur.sim.report;

import io.murmur.sim.run.Result;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The distribution of a value over several seeds.
 *
 * @param runs the number of runs that produced a value
 * @param p99 the 99th percentile, by nearest rank
 */
public record Distribution(int runs, double mean, long p99, long max) {
    /** Returns the distribution of rounds to reach all agents, over the runs that did; null if none did. */
    public static @Nullable Distribution ofRounds(List<Result> results) {
        long[] rounds = results.stream()
                .mapToLong(result -> result.rounds().p100())
                .filter(round -> round >= 0)
                .toArray();
        return rounds.length == 0 ? null : of(rounds);
    }

    /** Returns the distribution of at least one value. */
    public static Distribution of(long[] values) {
        long[] sorted = values.clone();
        Arrays.sort(sorted);
        double mean = Arrays.stream(sorted).average().orElseThrow();
        int rank = (int) Math.ceil(0.99 * sorted.length) - 1;
        return new Distribution(sorted.length, mean, sorted[rank], sorted[sorted.length - 1]);
    }
}
