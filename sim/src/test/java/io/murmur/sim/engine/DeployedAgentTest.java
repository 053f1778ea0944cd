package io.murmur.sim.engine;

import static io.murmur.sim.engine.Rounds.advance;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.Copy;
import io.murmur.config.text.ConfigException;
import io.murmur.hierarchical.agent.AgentFactory;
import io.murmur.hierarchical.agent.Bridged;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Writer;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.Topology;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A simulated agent has the settings and the extension of a deployed one. */
final class DeployedAgentTest {
    private static final int AGENTS = 5;

    /** With automatic fanout, only the estimate of convergence differs, which the simulator does not need. */
    @ParameterizedTest
    @EnumSource
    void bothHostsHaveEqualFactories(Topology topology) throws ConfigException {
        Config config = ConfigReader.read(
                "murmur.yaml", "swarm: {topology: " + topology.name().toLowerCase(Locale.ROOT) + "}", Map.of());
        AgentFactory deployed = config.factory();
        Settings settings = Copy.with(
                deployed.settings(),
                Settings::gossip,
                Copy.with(deployed.settings().gossip(), GossipSettings::convergenceSamples, 0));

        assertEquals(
                new AgentFactory(settings, deployed.tree(), deployed.hierarchical()),
                plan(topology).factory());
        assertEquals(settings, plan(topology).settings());
    }

    /** Only a flat agent with its extension, or a tree agent with its bridge, notices the marker of a switch. */
    @ParameterizedTest
    @EnumSource
    void initialAgentsAndNewcomersFollowASwitchToATree(Topology topology) {
        try (Swarm swarm = new Swarm(plan(topology), (_, _) -> EventSink.none())) {
            swarm.start(AGENTS, List.of(0));
            Writer writer = new Writer(swarm.population().id(0), 0);
            swarm.delete(
                    0,
                    OwnedName.of(List.of(writer), "murmur/flat".getBytes(StandardCharsets.US_ASCII))
                            .key());
            advance(swarm, 15);

            for (int index = 0; index <= AGENTS; index++) {
                Agent agent = Objects.requireNonNull(swarm.agent(index));
                assertTrue(((Bridged) agent.extension()).hasFlatAgents(), "agent " + index);
            }
        }
    }

    private static Plan plan(Topology topology) {
        Scenario scenario = Scenario.update(AGENTS, 0, TimingKind.NETWORK, 0).withTopology(topology);
        return Copy.with(
                Plans.plain(
                        AGENTS,
                        AGENTS + 1,
                        scenario.settings(),
                        scenario.hierarchy(),
                        scenario.timing(),
                        1,
                        1,
                        AGENTS + 1,
                        scenario.network().conditions(1)),
                Plan::start,
                Plan.Start.AT_REST);
    }
}
