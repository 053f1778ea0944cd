package io.murmur.sim.engine;

import static io.murmur.sim.engine.Rounds.advance;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.scenario.Network;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The host reports how long each input has waited, with and without machines. */
final class LagTest {
    private static final int AGENTS = 10;
    private static final double MILLI = 1e6;

    private static final class LagLog implements Interceptor {
        final List<Double> millis = new ArrayList<>();

        @Override
        public void onSend(Port port, Address to, DatagramWriter datagram) {
            port.send(to, datagram);
        }

        @Override
        public void onReceive(Port port, Address from, byte[] bytes, int offset, int length) {
            millis.add(port.lagNanos() / MILLI);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, AGENTS})
    void aDatagramHasWaitedSinceItArrived(int perMachine) {
        LagLog log = new LagLog();
        try (Swarm swarm = new Swarm(plan(perMachine), (_, _) -> EventSink.none())) {
            swarm.intercept(0, log);
            swarm.pause(0, true);
            advance(swarm, 5);
            assertEquals(List.of(), log.millis);

            swarm.resume(0, 0);
            advance(swarm, 5);
        }

        assertEquals(900, log.millis.getFirst(), 100, "it arrived in the first of five rounds");
        assertTrue(log.millis.getLast() < 5, log.millis::toString);
    }

    private static Plan plan(int perMachine) {
        return new Plan(
                AGENTS,
                AGENTS,
                Settings.lan(),
                null,
                TimingKind.NETWORK,
                1,
                1,
                AGENTS,
                Network.LAN.conditions(1),
                Plan.Start.FORMED,
                FactPlan.NONE,
                0,
                new MachinePlan(perMachine, 2, false, 1 << 20, 1, 10, 10, 10, 10, 10, 10),
                JobPlan.NONE,
                List.of(),
                null,
                null);
    }
}
