package io.murmur.hierarchical.tree.join;

import static io.murmur.hierarchical.testing.Scene.GROUP;
import static io.murmur.hierarchical.testing.Scene.UNIT_LEADER;
import static io.murmur.hierarchical.testing.Scene.UNIT_MEMBER;
import static io.murmur.hierarchical.testing.Scene.contact;
import static io.murmur.hierarchical.testing.Scene.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Scene;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** How an agent finds and joins a group. */
class JoiningTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long MILLI = 1_000_000L;

    /** Runs for some seconds, and returns the recipients of join requests. */
    private static Set<Address> joinTargets(Scene scene, int seconds) {
        scene.rig.run(seconds * SECOND);
        return scene.rig.host().takeSent().stream()
                .filter(sent -> sent.messages().stream().anyMatch(Message.Join.class::isInstance))
                .map(RecordingHost.Sent::to)
                .collect(Collectors.toSet());
    }

    private static List<?> classes(List<Message> messages) {
        return messages.stream().map(Message::getClass).toList();
    }

    @Test
    void aJoiningAgentFallsBackToTheOtherReferredContacts() {
        Scene scene = Scene.seeker(UNIT_LEADER);
        scene.rig.sent();
        while (scene.rig.sent().isEmpty()) {
            scene.rig.run(MILLI);
        }
        scene.receive(UNIT_LEADER, new TreeMessage.Referral(0, List.of(contact(UNIT_LEADER), contact(UNIT_MEMBER))));
        assertEquals(
                List.of(Message.Join.class),
                classes(scene.rig.sentTo(Swarm.address(UNIT_LEADER))),
                "the responder is near");
        assertEquals(Set.of(Swarm.address(UNIT_LEADER), Swarm.address(UNIT_MEMBER)), joinTargets(scene, 20));
    }

    @Test
    void aRestartedAgentContactsSeveralFormerPeersAtOnce() {
        List<Address> peers = List.of(Swarm.address(1), Swarm.address(2), Swarm.address(3));
        Scene scene = Scene.resumed(new SeedList(List.of(), false, peers));
        scene.rig.sent();
        scene.rig.run(150 * MILLI); // one retry
        assertEquals(Set.copyOf(peers), joinTargets(scene, 0));
    }

    private static boolean admits(Scene scene, long group) {
        Message join = new Message.Join(Swarm.member(Scene.OUTSIDER));
        scene.rig.sent();
        scene.rig.receive(
                Scene.OUTSIDER, Datagram.from(id(Scene.OUTSIDER), join).withGroup(group, Scope.GROUP));
        return classes(scene.rig.sentTo(Swarm.address(Scene.OUTSIDER))).contains(Message.Known.class);
    }

    @Test
    void aLeaderlessGroupAdmitsNoMemberOfAnother() {
        Scene leaderless = Scene.orphan(UNIT_LEADER);
        assertEquals(
                List.of(false, false, true, true),
                List.of(
                        admits(leaderless, GROUP - 1),
                        admits(leaderless, GROUP + 1),
                        admits(leaderless, 0),
                        admits(Scene.follower(), GROUP - 1)));
    }

    @Test
    void anOrphanContactsSeedsAndKnownNodes() {
        Set<Address> joinTargets =
                joinTargets(Scene.orphan(UNIT_LEADER), 40); // also includes members that it considers dead
        assertTrue(
                joinTargets.containsAll(List.of(Swarm.address(UNIT_LEADER), Swarm.address(UNIT_MEMBER))),
                "only " + joinTargets);
    }

    /** The new member accepts the first heartbeat without waiting for its next tick. */
    @Test
    void aJoinResponseMakesTheAgentAMemberThatFollowsTheLeader() {
        Scene scene = Scene.seeker(UNIT_LEADER);
        respond(scene, GROUP);
        assertEquals(GROUP, scene.group(0));
        scene.heartbeat(GROUP, UNIT_LEADER, UNIT_LEADER, UNIT_MEMBER);
        assertEquals(id(UNIT_LEADER), scene.view().memberships().getFirst().leader());
    }

    @Test
    void aResponseWithoutAGroupCreatesNoMembership() {
        Scene scene = Scene.seeker(UNIT_LEADER);
        respond(scene, 0);
        assertEquals(List.of(), scene.view().memberships());
    }

    @Test
    void anAgentFoundsNoTreeWhileItsSeedHasNoAddress() {
        Scene scene = Scene.started(new SeedList(List.of(), true, List.of()));
        scene.rig.run(600 * SECOND);
        assertEquals(List.of(), scene.view().memberships());

        scene.rig.agent().seeds(scene.rig.nowNanos(), SeedList.of(List.of(Swarm.address(UNIT_LEADER))));
        assertEquals(1, scene.sentTo(UNIT_LEADER).size());
        respond(scene, GROUP);

        assertEquals(GROUP, scene.group(0));
    }

    @Test
    void anAgentFoundsATreeOnceItsSeedsNameItAlone() {
        Scene scene = Scene.seeker(UNIT_LEADER);
        scene.rig.run(600 * SECOND);
        assertEquals(Lifecycle.JOINING, scene.rig.agent().lifecycle());

        scene.rig.agent().seeds(scene.rig.nowNanos(), SeedList.of(List.of(Swarm.address(0))));
        scene.rig.run(5 * SECOND);

        assertEquals(Lifecycle.READY, scene.rig.agent().lifecycle());
        assertEquals(id(0), scene.view().memberships().getFirst().leader());
    }

    @Test
    void aSeparateTreeSendsDiscoveryToSeedsAddedLater() {
        Scene scene = Scene.top(UNIT_LEADER);
        scene.rig.run(30 * SECOND);

        scene.rig.agent().seeds(scene.rig.nowNanos(), SeedList.of(List.of(Swarm.address(UNIT_MEMBER))));
        scene.rig.run(30 * SECOND);

        assertTrue(scene.sentTo(UNIT_MEMBER).stream().anyMatch(TreeMessage.Discovery.class::isInstance));
    }

    @Test
    void aDeferredAgentRetriesSeldomAndFoundsNoTreeUntilItsSeedIsGone() {
        // Remembered peers, of which two are down: without a response, it would soon continue alone.
        List<Address> peers = List.of(Swarm.address(UNIT_LEADER), Swarm.address(1), Swarm.address(2));
        Scene scene = Scene.started(new SeedList(List.of(), false, peers));
        TreeMessage wait = new TreeMessage.Referral(0, List.of());
        scene.receive(UNIT_LEADER, wait);
        int seeks = 0;
        for (int second = 0; second < 600; second++) {
            scene.receive(
                    Scene.OUTSIDER,
                    new TreeMessage.Seek(
                            contact(Scene.OUTSIDER), Swarm.member(0).zone()));
            scene.rig.run(SECOND);
            int sent = scene.sentTo(UNIT_LEADER).size();
            seeks += sent;
            if (sent > 0 && seeks % 3 != 0) {
                scene.receive(UNIT_LEADER, wait);
            }
            assertTrue(scene.view().waiting(), "in second " + second);
        }
        assertTrue(seeks < 600 / 4, seeks + " requests");

        scene.rig.run(40 * SECOND);
        assertFalse(scene.view().waiting());
        assertEquals(Lifecycle.READY, scene.rig.agent().lifecycle());
    }

    @Test
    void aWaitingSeedPassesOnOnlyTheDeferralOfAMember() {
        Scene scene = Scene.seeker(UNIT_LEADER);
        assertFalse(defersAfterADeferralFrom(scene, 0));
        assertTrue(defersAfterADeferralFrom(scene, GROUP));
        scene.rig.run(20 * SECOND);
        assertTrue(defersAfterADeferralFrom(scene, 0));
        scene.rig.run(10 * SECOND);
        assertFalse(defersAfterADeferralFrom(scene, 0));
    }

    private static boolean defersAfterADeferralFrom(Scene scene, long group) {
        Datagram deferral = Datagram.from(id(UNIT_LEADER), TreeCodec.wrap(TreeMessage.Referral.DEFERRAL));
        scene.rig.receive(UNIT_LEADER, group == 0 ? deferral : deferral.withGroup(group, Scope.GROUP));
        assertTrue(scene.view().waiting());
        scene.rig.receive(
                Scene.OUTSIDER,
                TreeCodec.wrap(new TreeMessage.Seek(
                        contact(Scene.OUTSIDER), Swarm.member(0).zone())));
        return scene.sentTo(Scene.OUTSIDER).contains(TreeMessage.Referral.DEFERRAL);
    }

    @Test
    void onlyAnAgentThatWasAskedStartsTheWaitAndAGroupEndsIt() {
        Scene scene = Scene.seeker(UNIT_LEADER);
        scene.receive(Scene.OUTSIDER, new TreeMessage.Referral(0, List.of()));
        assertFalse(scene.view().waiting());
        scene.receive(UNIT_LEADER, new TreeMessage.Referral(0, List.of()));
        assertTrue(scene.view().waiting());
        respond(scene, GROUP);
        assertFalse(scene.view().waiting());
    }

    private static void respond(Scene scene, long group) {
        Message known = new Message.Known(Swarm.member(UNIT_LEADER));
        scene.rig.receive(UNIT_LEADER, Datagram.from(id(UNIT_LEADER), known).withGroup(group, Scope.GROUP));
    }
}
