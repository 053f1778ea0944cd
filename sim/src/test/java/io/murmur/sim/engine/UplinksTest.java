package io.murmur.sim.engine;

import static io.murmur.sim.engine.Rounds.advance;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Copy;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.sim.scenario.Network;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A link of 100,000 bytes a second queues 5,000 bytes, with and without machines. */
final class UplinksTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void datagramsThatWaitForAPairKeyAreLimitedToo(int perMachine) {
        try (Swarm swarm = new Swarm(plan(perMachine), (_, _) -> EventSink.none())) {
            swarm.start(0, List.of());
            swarm.start(1, List.of());
            DatagramWriter datagram = new DatagramWriter();
            datagram.wrap(new byte[1_000], 0, 1_000);
            datagram.header(swarm.population().id(0), 0, 0, 0, Hash.ZERO);
            assertTrue(datagram.extension(Bytes.of(new byte[850])));

            swarm.act(0, port -> IntStream.range(0, 20).forEach(_ -> port.send(Population.address(1), datagram)));
            advance(swarm, 2);

            assertEquals(15, swarm.counters().lost());
        }
    }

    private static Plan plan(int perMachine) {
        Network slow = Copy.with(Network.LAN, Network::bandwidth, 100_000);
        Plan plan = Plans.plain(0, 2, Settings.lan(), null, TimingKind.NETWORK, 1, 1, 2, slow.conditions(1));
        MachinePlan machines = Copy.with(MachinePlan.NONE, MachinePlan::agents, perMachine);
        return Copy.of(plan)
                .set(Plan::pairsMax, 8)
                .set(Plan::machines, machines)
                .build();
    }
}
