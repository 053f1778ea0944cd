package io.murmur.hierarchical.agent;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.wire.TopCodec;
import io.murmur.hierarchical.tree.wire.TopMessage;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.testing.Swarm;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One member of a running tree cannot unlist a group, or take the counts from others. */
class TreeSendersTest {
    private final GrownTree tree = new GrownTree(16, 8, 1).settle();
    private final Swarm swarm = tree.swarm;
    private final int top = tree.leading(2).getFirst();

    private int followerOf(int leader) {
        return tree.agents(agent -> agent != leader && swarm.group(agent) == swarm.group(leader))
                .getFirst();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aGroupThatReportsStaysListedWhileAMemberCallsItGone(boolean byLeave) {
        int child = tree.leading(1).getFirst();
        long group = swarm.group(child);
        for (int step = 0; step < 50; step++) {
            Loss gone = new Loss(group, Loss.State.GONE, swarm.nowNanos() / Swarm.MILLI, null);
            TopMessage lie = byLeave ? new TopMessage.GroupLeave(group) : new TopMessage.Losses(1, List.of(gone));
            tree.inject(followerOf(byLeave ? child : top), top, TopCodec.write(lie));
            swarm.run(SECOND / 10);
            assertNotNull(tree.hierarchy(top).tree().directories().getFirst().find(group), "step " + step);
        }
    }

    @Test
    void aFloodOfCountRequestsDoesNotDelayAnother() {
        int honest = tree.leading(0).getLast();
        for (int step = 0; step < 10; step++) {
            for (int i = 0; i < 100; i++) {
                tree.inject(followerOf(top), top, TreeCodec.write(new TreeMessage.CountRequest(i)));
            }
            swarm.history().clear();
            swarm.act(honest, _ -> tree.hierarchy(honest).count(swarm.nowNanos()));
            swarm.run(SECOND / 5);
            assertEquals(1, swarm.history().events(TreeEvent.Counted.class).count(), "step " + step);
        }
    }
}
