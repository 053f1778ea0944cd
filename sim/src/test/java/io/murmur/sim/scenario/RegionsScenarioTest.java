package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.roster.Zone;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each link between two regions can have its own loss and latency. */
class RegionsScenarioTest {
    private static final int DATAGRAMS = 20_000;
    private static final long MILLI = 1_000_000L;

    /** Regions have blocks of ten agents: agent 0 is in Europe, 10 in America and 20 in Asia. */
    private static final Scenario WORLD = ScenarioReader.parse("world", "world.yaml", """
            agents: 30
            timing: network
            roundsMax: 30
            network:
              loss: 0.1
              latency: {kind: constant, millis: 1}
              regions:
                names: [europe, america, asia]
                block: 10
                labelled: true
                latency: {kind: constant, millis: 40}
                ways:
                  - {between: [europe, america], loss: 0.5}
                  - {from: america, to: asia, latency: {kind: constant, millis: 90}}
            """);

    private static final NetworkConditions NETWORK = WORLD.network().conditions(1);

    private static double lost(int sender, int receiver) {
        int lost = 0;
        for (int i = 0; i < DATAGRAMS; i++) {
            lost += NETWORK.loses(NETWORK.randomBits(sender, i), sender, receiver) ? 1 : 0;
        }
        return (double) lost / DATAGRAMS;
    }

    private static long millis(int sender, int receiver) {
        return NETWORK.latencyNanos(NETWORK.randomBits(sender, 1), sender, receiver, false) / MILLI;
    }

    @Test
    void linkLossCompoundsWithNetworkLoss() {
        assertEquals(0.55, lost(0, 10), 0.02);
        assertEquals(0.55, lost(10, 0), 0.02);
        assertEquals(0.1, lost(10, 20), 0.02);
        assertEquals(0.1, lost(0, 1), 0.02);
    }

    @Test
    void latencyCanBeAsymmetric() {
        assertEquals(90, millis(10, 20));
        assertEquals(40, millis(20, 10));
        assertEquals(40, millis(0, 10));
        assertEquals(1, millis(0, 1));
    }

    @Test
    void labelledAgentsUseTheirRegionAsTheirZone() {
        assertEquals(new Zone("america"), WORLD.network().regions().zone(10));
    }

    @Test
    void anUpdateReachesAllRegions() {
        Result result = Simulation.run(WORLD, new Options(1, 2, 0), Progress.NONE);
        assertTrue(result.passed(), () -> result.violations().toString());
    }

    /** Each hop takes several rounds, and the convergence invariant must allow for that. */
    @Test
    void highLatencyIsNotAViolation() {
        Scenario far = ScenarioReader.parse("far", "far.yaml", """
                agents: 100
                timing: network
                network: {latency: {kind: constant, millis: 1000}}
                """);
        assertEquals(
                List.of(),
                Simulation.run(far, new Options(1, 1, 0), Progress.NONE).violations());
    }
}
