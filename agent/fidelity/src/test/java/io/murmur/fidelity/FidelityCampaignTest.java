package io.murmur.fidelity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.sim.forecast.AgentSettings;
import io.murmur.sim.forecast.ForecastPlan;
import io.murmur.sim.forecast.ForecastResult;
import io.murmur.sim.forecast.Forecaster;
import io.murmur.sim.forecast.SwarmSpec;
import io.murmur.sim.network.Latency;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that the medians of real agents are close to those of simulated ones. All agents share one machine, which must
 * otherwise be idle.
 */
@Tag("campaign")
class FidelityCampaignTest {
    private static final int AGENTS = Integer.getInteger("fidelity.agents", 100);
    private static final double TOLERANCE = Double.parseDouble(System.getProperty("fidelity.tolerance", "0.1"));
    private static final int SEEDS = Integer.getInteger("fidelity.seeds", 10);
    private static final double LOSS = 0.02;
    private static final long MEDIAN_NANOS = 10_000_000;
    /** The tolerated scheduling delay, as a fraction of the measured time. */
    private static final double LATE_SHARE_MAX = 0.02;

    private static final int SLOW_MOTION = 10;
    private static final String SLOW_SETTINGS = """
            gossip: {interval: 2s, newsInterval: 50ms, hotInterval: 200ms, quietIntervalMax: 80s}
            membership: {probeInterval: 10s, probeTimeout: 1500ms}
            """;

    /** Warms up the JIT compiler, as a long-running agent would have. */
    @BeforeAll
    static void warmUp() throws IOException, InterruptedException {
        try (RealSwarm swarm = new RealSwarm(Config.DEFAULT, 20, new Latency.LogNormal(100_000, 400_000), 0)) {
            for (int i = 0; i < 300; i++) {
                swarm.update();
            }
        }
    }

    /**
     * A write makes all agents busy at once, and here they share one machine's cores. All timers and latencies are
     * therefore stretched tenfold, for real and simulated agents alike.
     */
    @Test
    void aWriteSpreadsAsPredicted() throws Exception {
        Config slow = ConfigReader.read("slow motion", SLOW_SETTINGS, Map.of());
        compare("slow motion", slow, SLOW_MOTION, new ForecastPlan(60, 0, 30, 0, 0), ForecastResult::updateMillis);
    }

    @Test
    void aFailureIsDetectedAsPredicted() throws Exception {
        compare("flat", Config.DEFAULT, 1, new ForecastPlan(25, 20, 15, 20, 0), ForecastResult::deathMillis);
    }

    @Test
    void failoverTakesAsLongAsPredicted() throws Exception {
        Config tree = Config.DEFAULT.with(new Config.Swarm("fidelity", Config.Topology.HIERARCHICAL));
        compare("a group", tree, 1, new ForecastPlan(25, 20, 0, 0, 20), ForecastResult::leaderMillis);
    }

    /**
     * Prints the results of both swarms. Asserts that the given time agrees, and the traffic too if the plan measures
     * it.
     */
    private void compare(
            String name,
            Config config,
            int slowdown,
            ForecastPlan fullPlan,
            Function<ForecastResult, List<Double>> time)
            throws IOException, InterruptedException {
        ForecastPlan plan = fullPlan.cappedFor(AGENTS);
        Latency latency = new Latency.LogNormal(slowdown * MEDIAN_NANOS, 4L * slowdown * MEDIAN_NANOS);
        ForecastResult real;
        double late;
        try (RealSwarm swarm = new RealSwarm(config, AGENTS, latency, LOSS);
                SchedulingDelay delay = new SchedulingDelay()) {
            real = swarm.play(plan);
            late = delay.p99();
        }
        SwarmSpec spec = new SwarmSpec(AGENTS, 1, AgentSettings.of(config), latency, latency, LOSS, 0);
        ForecastResult simulated = ForecastResult.of(IntStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> Forecaster.of(spec, plan, seed, 1))
                .toList());
        print(name + ": a write is on all, ms", real, simulated, ForecastResult::updateMillis);
        print(name + ": a death is known, ms", real, simulated, ForecastResult::deathMillis);
        print(name + ": another leader acts, ms", real, simulated, ForecastResult::leaderMillis);
        print(name + ": datagrams/s of an agent", real, simulated, ForecastResult::datagramsPerSecond);
        print(name + ": bytes/s of an agent", real, simulated, ForecastResult::bytesPerSecond);
        assumeTrue(
                late < LATE_SHARE_MAX * ForecastResult.median(time.apply(real)),
                () -> "the machine is busy: p99 scheduling delay " + late + " ms");
        assertEquals(0, difference(real, simulated, time), TOLERANCE, "time");
        if (plan.idleSeconds() > 0) {
            assertEquals(0, difference(real, simulated, ForecastResult::datagramsPerSecond), TOLERANCE, "datagrams");
            assertEquals(0, difference(real, simulated, ForecastResult::bytesPerSecond), TOLERANCE, "bytes");
        }
    }

    private static double difference(
            ForecastResult real, ForecastResult simulated, Function<ForecastResult, List<Double>> figure) {
        return ForecastResult.median(figure.apply(simulated)) / ForecastResult.median(figure.apply(real)) - 1;
    }

    private static void print(
            String what, ForecastResult real, ForecastResult simulated, Function<ForecastResult, List<Double>> figure) {
        double difference = difference(real, simulated, figure);
        if (!Double.isNaN(difference)) {
            System.out.printf(
                    Locale.ROOT,
                    "%-40s real %8.1f  simulated %8.1f  %+.0f %%%n",
                    what,
                    ForecastResult.median(figure.apply(real)),
                    ForecastResult.median(figure.apply(simulated)),
                    100 * difference);
        }
    }
}
