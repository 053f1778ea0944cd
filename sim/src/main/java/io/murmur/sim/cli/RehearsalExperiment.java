package io.murmur.sim.cli;

import io.murmur.sim.forecast.ForecastPlan;
import io.murmur.sim.forecast.ForecastResult;
import io.murmur.sim.forecast.Forecaster;
import io.murmur.sim.forecast.SwarmSpec;
import io.murmur.sim.sweep.Experiment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures a swarm of agents with real settings. A figure is the median of a run. */
record RehearsalExperiment(SwarmSpec prospect) implements Experiment {
    private static final long AGENT_BYTES = 16 << 10;
    private static final long BASE_BYTES = 64 << 20;

    @Override
    public long bytes() {
        return BASE_BYTES + prospect.agents() * AGENT_BYTES;
    }

    @Override
    public String subject() {
        return prospect.subject() + ForecastPlan.USUAL;
    }

    @Override
    public Map<String, Double> run(long seed, int threads) {
        ForecastResult outlook = Forecaster.of(prospect, ForecastPlan.USUAL, seed, threads);
        Map<String, Double> figures = new LinkedHashMap<>();
        note(figures, "update ms", outlook.updateMillis());
        note(figures, "death ms", outlook.deathMillis());
        note(figures, "leader ms", outlook.leaderMillis());
        note(figures, "datagrams/s", outlook.datagramsPerSecond());
        note(figures, "bytes/s", outlook.bytesPerSecond());
        return figures;
    }

    /** Notes a median, unless that never happened. */
    private static void note(Map<String, Double> figures, String name, List<Double> values) {
        if (!values.isEmpty() && Double.isFinite(ForecastResult.median(values))) {
            figures.put(name, ForecastResult.median(values));
        }
    }
}
