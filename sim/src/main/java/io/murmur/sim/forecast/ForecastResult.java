package io.murmur.sim.forecast;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * How long things took in a swarm. What did not happen in time took infinitely long.
 *
 * @param updateMillis from each write until all live agents held it
 * @param deathMillis from the death of an agent until all that knew it knew that it is dead
 * @param leaderMillis from the death of a leader until another one acted; empty in a flat swarm
 * @param datagramsPerSecond that an agent sent, on average, while nothing but the usual writes happened
 * @param bytesPerSecond of these datagrams, with all headers
 */
public record ForecastResult(
        List<Double> updateMillis,
        List<Double> deathMillis,
        List<Double> leaderMillis,
        List<Double> datagramsPerSecond,
        List<Double> bytesPerSecond) {
    /** Returns the findings of several runs together. */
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

    /** Returns the middle one of some values. Returns not a number if there are none. */
    public static double median(List<Double> values) {
        if (values.isEmpty()) {
            return Double.NaN;
        }
        List<Double> sorted = values.stream().sorted().toList();
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }
}
