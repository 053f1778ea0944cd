package io.murmur.sim.forecast;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The measurements of a forecast. A measurement that timed out is infinite.
 *
 * @param updateMillis time from each write until all live agents had it
 * @param deathMillis time from each crash until all agents that knew the victim declared it dead
 * @param leaderMillis time from each leader crash until a new leader had its lease; empty in a flat swarm
 * @param datagramsPerSecond the mean send rate per agent, with only the background writes
 * @param bytesPerSecond the size of those datagrams, including all headers
 */
public record ForecastResult(
        List<Double> updateMillis,
        List<Double> deathMillis,
        List<Double> leaderMillis,
        List<Double> datagramsPerSecond,
        List<Double> bytesPerSecond) {
    /** Concatenates the measurements of several runs. */
    public static ForecastResult of(List<ForecastResult> runs) {
        return new ForecastResult(
                all(runs, ForecastResult::updateMillis),
                all(runs, ForecastResult::deathMillis),
                all(runs, ForecastResult::leaderMillis),
                all(runs, ForecastResult::datagramsPerSecond),
                all(runs, ForecastResult::bytesPerSecond));
    }

    private static List<Double> all(List<ForecastResult> runs, Function<ForecastResult, List<Double>> figure) {
        List<Double> all = new ArrayList<>();
        runs.forEach(run -> all.addAll(figure.apply(run)));
        return List.copyOf(all);
    }

    /** Returns the median, or NaN if there are no values. */
    public static double median(List<Double> values) {
        if (values.isEmpty()) {
            return Double.NaN;
        }
        List<Double> sorted = values.stream().sorted().toList();
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }
}
