package io.murmur.hierarchical.query.values;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.handover.HandedOver;
import io.murmur.protocol.handover.HandedOver.Obstacle;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a leaving agent of a tree has stays readable in every group. */
class HandoverScenarioTest {
    private static final int WRITER = 5;

    private final ValueTree values = ValueTree.of(new GrownTree(40, 6, 1));
    private final Swarm swarm = values.swarm();

    private List<HandedOver> leave(List<Integer> agents, long withinNanos) {
        agents.forEach(index -> swarm.act(index, agent -> agent.leave(swarm.nowNanos(), 60 * SECOND)));
        assertTrue(values.within(
                withinNanos, () -> swarm.history().events(HandedOver.class).count() == agents.size()));
        assertTrue(values.within(
                10 * SECOND,
                () -> agents.stream().allMatch(index -> swarm.agent(index).lifecycle() == Lifecycle.LEFT)));
        agents.forEach(swarm::crash);
        return swarm.history().events(HandedOver.class).toList();
    }

    @Test
    void aGroupThatLeavesAsAWholeHandsOverToAnother() {
        Entry eager = values.writeLarge(WRITER, "prompt", 500_000);
        Entry onDemand = values.writeLarge(WRITER, "model", (1 << 20) + 1);
        Entry ofGroup = values.writeSmall(WRITER, "local", Scope.GROUP, Lifetime.FOREVER);

        for (HandedOver report : leave(values.groupOf(WRITER), 10 * SECOND)) {
            assertTrue(List.of(ofGroup).containsAll(report.atRisk()), report::toString);
            assertNotEquals(Obstacle.UNREACHABLE, report.obstacle());
        }

        assertTrue(values.within(60 * SECOND, () -> values.holders(eager).equals(values.all())));
        assertEquals(1, values.holders(onDemand).size());
        List<Integer> near = values.groupOf(values.holders(onDemand).getFirst());
        int reader = values.tree().agents(agent -> !near.contains(agent)).getLast();
        swarm.act(reader, agent -> assertTrue(agent.fetch(swarm.nowNanos(), onDemand)));
        assertTrue(values.within(20 * SECOND, () -> swarm.stores(reader, onDemand)));
    }

    @Test
    void anAgentThatIsCutOffFromItsTreeWaitsForIt() {
        swarm.network().only((from, to) -> from != WRITER && to != WRITER);
        swarm.run(60 * SECOND);
        assertEquals(List.of(WRITER), values.groupOf(WRITER));
        Entry entry = values.writeLarge(WRITER, "result", 50_000);

        swarm.act(WRITER, agent -> agent.leave(swarm.nowNanos(), 60 * SECOND));
        swarm.run(20 * SECOND);
        swarm.network().heal();

        assertEquals(List.of(HandedOver.COMPLETE), leave(List.of(WRITER), 5 * SECOND));
        assertTrue(values.within(60 * SECOND, () -> values.holders(entry).equals(values.all())));
    }

    @Test
    void factsThatPeersDropDoNotDelayAStop() {
        values.tree().publish(WRITER, FactNames.TAGS, Bytes.of(new byte[] {1, 0}));
        values.writeSmall(WRITER, "local", Scope.GROUP, Lifetime.FOREVER);
        swarm.run(5 * SECOND);

        assertEquals(List.of(HandedOver.COMPLETE), leave(List.of(WRITER), SECOND / 10));
    }
}
