package io.murmur.hierarchical.tree.reshape;

import static io.murmur.hierarchical.testing.Scene.GROUP;
import static io.murmur.hierarchical.testing.Scene.UNIT;
import static io.murmur.hierarchical.testing.Scene.contact;
import static io.murmur.hierarchical.testing.Scene.group;
import static io.murmur.hierarchical.testing.Scene.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Scene;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Location;
import io.murmur.hierarchical.tree.model.Side;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.hierarchical.tree.wire.TreeMessage.Split;
import io.murmur.hierarchical.tree.wire.TreeMessage.Split.Half;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How a member handles a split order. Agent 0 is always in the upper half. */
class ReshapeOrdersTest {
    private static final int PEER = 3;
    private static final long NEAR = 5_001;
    private static final long FAR = 5_003;
    private static final long SECOND = 1_000_000_000L;

    private final Scene scene = Scene.follower();

    private static Ids founders(int... members) {
        return Ids.of(IntStream.of(members).mapToLong(Scene::id).toArray()).sorted();
    }

    private static Split split(long group, boolean upper, long half, long other, int... founders) {
        List<Contact> nodes = List.of(contact(founders[0]));
        return new Split(
                0,
                group,
                9,
                new Side(Location.of(Swarm.member(0)), upper),
                new Half(half, nodes),
                founders(founders),
                new Half(other, List.of(contact(20))),
                group(UNIT, 1, 20),
                List.of(),
                null);
    }

    /** The order for the founders of this agent's half. */
    private static Split near(int... founders) {
        return split(GROUP, true, NEAR, FAR, founders);
    }

    /** The order for the founders of the other half. */
    private static Split far(int... founders) {
        return split(GROUP, false, FAR, NEAR, founders);
    }

    private boolean votes() {
        HardState kept = scene.kept().get(NEAR);
        return kept != null && kept.configuration().contains(id(0));
    }

    @Test
    void aFounderStartsAsAVoter() {
        scene.receive(PEER, near(1, 0));
        assertEquals(NEAR, scene.group(0));
        assertTrue(votes());
    }

    @Test
    void aNonFounderStartsWithoutAVote() {
        scene.receive(PEER, near(1, 2));
        assertEquals(NEAR, scene.group(0));
        assertFalse(votes());
    }

    @Test
    void aBriefOrderForTheOtherHalfAppliesImmediately() {
        scene.receive(PEER, far(2).brief());
        assertEquals(NEAR, scene.group(0));
        assertFalse(votes());
    }

    @Test
    void anOrderForTheOtherHalfsFoundersIsDeferred() {
        scene.receive(PEER, far(2));
        assertEquals(GROUP, scene.group(0));
        scene.receive(PEER, near(1, 0));
        assertEquals(NEAR, scene.group(0));
        assertTrue(votes());
    }

    @Test
    void aDeferredOrderAppliesAtTheNextTick() {
        scene.receive(PEER, far(2));
        scene.rig.run(2 * SECOND);
        assertEquals(NEAR, scene.group(0));
        assertFalse(votes());
    }

    @Test
    void relaysAnOrderToALimitedNumberOfTargets() {
        Split order = near(1, 0);
        scene.receive(
                PEER,
                order.relayedTo(IntStream.range(50, 66).mapToObj(Scene::contact).toList()));
        scene.rig.run(SECOND / 2);
        Set<Address> most = IntStream.range(50, 50 + FormationSettings.lan().relays())
                .mapToObj(Swarm::address)
                .collect(Collectors.toSet());
        assertEquals(most, sentTo(order));
    }

    private Set<Address> sentTo(TreeMessage message) {
        Message extension = new Message.Extension(TreeCodec.write(message));
        return scene.rig.host().takeSent().stream()
                .filter(sent -> sent.messages().contains(extension))
                .map(RecordingHost.Sent::to)
                .collect(Collectors.toSet());
    }

    @Test
    void redirectsAStaleMemberThroughSuccessiveSplits() {
        Split again = split(NEAR, true, NEAR + 10, FAR + 10, 1, 0);
        scene.receive(PEER, near(1, 0));
        scene.receive(PEER, again);
        assertEquals(NEAR + 10, scene.group(0));
        sendsAs(PEER, GROUP);
        assertEquals(List.of(near(1, 0), again), scene.sentTo(PEER));
    }

    /** An agent that has the orders for both halves knows all founders. */
    @Test
    void redirectsFoundersWithTheFullOrderAndOthersWithTheBriefOne() {
        scene.receive(PEER, far(2));
        scene.receive(PEER, near(1, 0));
        sendsAs(2, GROUP);
        assertEquals(List.of(far(2)), scene.sentTo(2));
        sendsAs(PEER, GROUP);
        assertEquals(List.of(far(2).brief()), scene.sentTo(PEER));
    }

    private void sendsAs(int index, long group) {
        scene.rig.sent();
        scene.rig.receive(index, Datagram.from(id(index), new Message.Digest(1)).withGroup(group, Scope.GROUP));
    }
}
