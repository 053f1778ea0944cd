package io.murmur.hierarchical.agent;

import static io.murmur.hierarchical.testing.Scene.UNIT;
import static io.murmur.hierarchical.testing.Scene.UNIT_LEADER;
import static io.murmur.hierarchical.testing.Scene.UNIT_MEMBER;
import static io.murmur.hierarchical.testing.Scene.group;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Scene;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Agent 0 leads a group, and receives no heartbeats from the leader of its unit. */
class LostUnitTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long OTHER = UNIT + 1;
    /** The node of the other unit. */
    private static final int OTHER_NODE = 50;

    private static final int REPORTS = 8;

    private final Scene scene = Scene.leader();

    /** The unit with many nodes. The first of them leads it. */
    private static Descriptor unit() {
        return new Descriptor(
                UNIT,
                1,
                10,
                1,
                group(UNIT, 1, UNIT_MEMBER, UNIT_LEADER, 40, 41, 42, 43).nodes());
    }

    /** Returns the recipients of a kind of message since the last call. */
    private List<Address> recipients(Class<? extends TreeMessage> kind) {
        return scene.rig.host().takeSent().stream()
                .filter(sent -> sent.messages().stream().anyMatch(message -> is(message, kind)))
                .map(RecordingHost.Sent::to)
                .toList();
    }

    private static boolean is(Message message, Class<? extends TreeMessage> kind) {
        return message instanceof Message.Extension extension && kind.isInstance(TreeCodec.read(extension.body()));
    }

    /** Returns the recipients of its reports, while it receives updates with this reach. */
    private List<Address> reportsTo(int reach) {
        List<Address> to = new ArrayList<>();
        scene.rig.run(5 * SECOND);
        recipients(TreeMessage.Report.class);
        while (to.size() < REPORTS) {
            scene.receive(UNIT_LEADER, new TreeMessage.Above(1, reach, false, unit()));
            scene.rig.run(SECOND / 2);
            to.addAll(recipients(TreeMessage.Report.class));
        }
        return to;
    }

    @Test
    void reportsToTheFirstNodeWhileUpdatesConfirmALeader() {
        assertEquals(Set.of(Swarm.address(UNIT_MEMBER)), Set.copyOf(reportsTo(1)));
    }

    @Test
    void reportsToRandomNodesWhileNoLeaderIsKnown() {
        List<Address> to = reportsTo(0);
        assertTrue(Set.copyOf(to).size() > 2, "reports to " + to);
    }

    @Test
    void sendsDiscoveryToTheNodesOfItsFormerUnit() {
        scene.receive(UNIT_LEADER, new TreeMessage.Merge(UNIT, 9, group(OTHER, 1, OTHER_NODE), null));
        assertEquals(OTHER, scene.group(1));
        recipients(TreeMessage.Discovery.class);
        scene.rig.run(15 * SECOND);
        assertEquals(
                Set.of(Swarm.address(OTHER_NODE), Swarm.address(UNIT_LEADER)),
                Set.copyOf(recipients(TreeMessage.Discovery.class)));
    }
}
