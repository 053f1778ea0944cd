package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Simulation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Chaos has the requested strength and is reproducible from its seed. */
class ChaosScenarioTest {
    private static final Scenario CALM = Chaos.baseline(20, 3, TimingKind.LOCKSTEP, 0);

    @Test
    void theSeedDeterminesTheFaults() {
        assertEquals(Chaos.addTo(CALM, 0.1, 4), Chaos.addTo(CALM, 0.1, 4));
        assertNotEquals(Chaos.addTo(CALM, 0.1, 4), Chaos.addTo(CALM, 0.1, 5));
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.05, 0.3, 1})
    void sleepFaultsGetTheRequestedShareOfTimeAndAgents(double strength) {
        for (long seed = 1; seed <= 20; seed++) {
            List<Fault.Sleep> sleeps = Chaos.addTo(CALM, strength, seed).faults().stream()
                    .filter(Fault.Sleep.class::isInstance)
                    .map(Fault.Sleep.class::cast)
                    .toList();
            int rounds =
                    sleeps.stream().mapToInt(sleep -> sleep.to() - sleep.from()).sum();
            assertEquals(strength * 300, rounds, 2, "seed " + seed);
            sleeps.forEach(sleep -> assertEquals(Math.max(1, 20 * strength), sleep.count()));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    @Tag("slow")
    void theSwarmRecoversFromChaos(long seed) {
        Scenario chaos = Chaos.addTo(CALM, 0.2, seed);
        assertEquals(
                List.of(),
                Simulation.run(chaos, new Options(seed, 1, 0), Progress.NONE).violations());
    }
}
