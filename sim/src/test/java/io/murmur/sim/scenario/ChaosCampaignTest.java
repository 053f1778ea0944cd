package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.testing.Campaign;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Simulation;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs random faults of all kinds with many seeds. */
@Tag("campaign")
class ChaosCampaignTest {
    private static final int SEEDS = Campaign.runs(20);

    @ParameterizedTest
    @CsvSource({"0.1, LOCKSTEP", "0.4, LOCKSTEP", "0.1, NETWORK"})
    void theSwarmRecoversWithEverySeed(double strength, TimingKind timing) {
        Scenario calm = Chaos.baseline(12, 3, timing, 0);
        List<String> failed = LongStream.rangeClosed(1, SEEDS)
                .parallel()
                .mapToObj(seed ->
                        Simulation.run(Chaos.addTo(calm, strength, seed), new Options(seed, 1, 0), Progress.NONE))
                .filter(result -> !result.passed())
                .map(result -> "seed " + result.options().seed() + ": " + result.violations())
                .toList();
        assertEquals(List.of(), failed, "replay: ./murmur sim --agents 12 --chaos " + strength + " --timing " + timing);
    }
}
