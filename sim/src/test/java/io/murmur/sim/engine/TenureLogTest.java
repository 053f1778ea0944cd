package io.murmur.sim.engine;

import static io.murmur.sim.engine.Rounds.advance;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class TenureLogTest {
    private static final int AGENTS = 5;

    @Test
    void aTenureBeginsAndEndsWithItsLeaseEvenIfTheLeaderIsPaused() {
        List<Long> acquired = new ArrayList<>();
        EventSink sink = (_, nowNanos, event) -> {
            if (event instanceof TreeEvent.Elected elected && elected.event() instanceof ElectionEvent.LeaseAcquired) {
                acquired.add(nowNanos);
            }
        };
        try (Swarm swarm = new Swarm(plan(), (_, _) -> sink)) {
            advance(swarm, 10);
            int leader = swarm.takeTenures().getFirst().agent();
            swarm.pause(leader, true);
            Hierarchy paused = assertInstanceOf(
                    Hierarchy.class, Objects.requireNonNull(swarm.agent(leader)).extension());
            advance(swarm, 50);
            List<Tenure> tenures = swarm.takeTenures();

            assertEquals(2, tenures.size(), tenures::toString);
            assertEquals(
                    paused.view().memberships().getFirst().actsUntilNanos(),
                    tenures.getFirst().untilNanos());
            assertEquals(acquired.getLast(), tenures.getLast().fromNanos());
        }
    }

    private static Plan plan() {
        Map<String, Object> keys =
                Map.of("topology", "hierarchical", "timing", "network", "machines", Map.of("agents", 1));
        Scenario scenario = ScenarioReader.of("tree", keys, Map.of());
        return new Plan(
                AGENTS,
                AGENTS,
                scenario.settings(),
                scenario.hierarchy(),
                TimingKind.NETWORK,
                1,
                1,
                AGENTS,
                scenario.network().conditions(1),
                Plan.Start.AT_REST,
                FactPlan.NONE,
                0,
                scenario.machines(),
                JobPlan.NONE,
                List.of(),
                null,
                null);
    }
}
