package io.murmur.sim.cli;

import io.murmur.sim.forecast.ForecastPlan;
import io.murmur.sim.forecast.ForecastResult;
import io.murmur.sim.forecast.Forecaster;
import io.murmur.sim.forecast.SwarmSpec;
import io.murmur.sim.sweep.Experiment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs a forecast as one point of a sweep. Each figure is the median of a run. */
record ForecastExperiment(SwarmSpec spec) implements Experiment {
    private static final long AGENT_BYTES = 16 << 10;
    private static final long BASE_BYTES = 64 << 20;

    @Override
    public long bytes() {
        return BASE_BYTES + spec.agents() * AGENT_BYTES;
    }

    @Override
    public String subject() {
        return spec.subject() + ForecastPlan.DEFAULT;
    }

    @Override
    public Map<String, Double> run(long seed, int threads) {
        ForecastResult result = Forecaster.of(spec, ForecastPlan.DEFAULT, seed, threads);
        Map<String, Double> figures = new LinkedHashMap<>();
        putMedian(figures, "update ms", result.updateMillis());
        putMedian(figures, "death ms", result.deathMillis());
        putMedian(figures, "leader ms", result.leaderMillis());
        putMedian(figures, "datagrams/s", result.datagramsPerSecond());
        putMedian(figures, "bytes/s", result.bytesPerSecond());
        return figures;
    }

    /** Adds the median, unless there are no values or it timed out. */
    private static void putMedian(Map<String, Double> figures, String name, List<Double> values) {
        if (!values.isEmpty() && Double.isFinite(ForecastResult.median(values))) {
            figures.put(name, ForecastResult.median(values));
        }
    }
}
