package io.murmur.hierarchical.join;

import static io.murmur.hierarchical.testing.Scene.AUNT;
import static io.murmur.hierarchical.testing.Scene.COUSIN;
import static io.murmur.hierarchical.testing.Scene.GROUP;
import static io.murmur.hierarchical.testing.Scene.contact;
import static io.murmur.hierarchical.testing.Scene.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Scene;
import io.murmur.hierarchical.wire.TreeMessage;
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

/** How an agent finds a group and becomes a member of it. */
class JoiningTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long MILLI = 1_000_000L;

    /** Returns the agents that were asked to let it in within some seconds. */
    private static Set<Address> asked(Scene scene, int seconds) {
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
    void whoIsNewAsksThoseTooWhoWereNamedBeside() {
        Scene scene = Scene.seeker(COUSIN);
        scene.rig.said();
        while (scene.rig.said().isEmpty()) {
            scene.rig.run(MILLI);
        }
        scene.hear(COUSIN, new TreeMessage.Referral(0, List.of(contact(COUSIN), contact(AUNT))));
        assertEquals(List.of(Message.Join.class), classes(scene.rig.saidTo(Swarm.address(COUSIN))), "for it is near");
        assertEquals(Set.of(Swarm.address(COUSIN), Swarm.address(AUNT)), asked(scene, 20));
    }

    @Test
    void whoseGroupIsLostAsksSeedsAsWellAsTheTree() {
        Set<Address> asked = asked(Scene.orphan(COUSIN), 40); // and mates that it believes dead
        assertTrue(asked.containsAll(List.of(Swarm.address(COUSIN), Swarm.address(AUNT))), "only " + asked);
    }

    /** The first heartbeat finds the new member in the election: it need not wait for its next report. */
    @Test
    void whoIsAnsweredIsAMemberAtOnceAndFollowsTheLeader() {
        Scene scene = Scene.seeker(COUSIN);
        answer(scene, GROUP);
        assertEquals(GROUP, scene.group(0));
        scene.heartbeat(GROUP, COUSIN, COUSIN, AUNT);
        assertEquals(id(COUSIN), scene.view().memberships().getFirst().leader());
    }

    @Test
    void anAnswerOfAnAgentWithoutGroupsMakesNobodyAMember() {
        Scene scene = Scene.seeker(COUSIN);
        answer(scene, 0);
        assertEquals(List.of(), scene.view().memberships());
    }

    @Test
    void anAgentFoundsNoTreeWhileItsSeedHasNoAddress() {
        Scene scene = Scene.started(new SeedList(List.of(), true, List.of()));
        scene.rig.run(600 * SECOND);
        assertEquals(List.of(), scene.view().memberships());

        scene.rig.agent().seeds(scene.rig.nowNanos(), SeedList.of(List.of(Swarm.address(COUSIN))));
        assertEquals(1, scene.told(COUSIN).size());
        answer(scene, GROUP);

        assertEquals(GROUP, scene.group(0));
    }

    @Test
    void anAgentFoundsATreeOnceItsSeedsNameItAlone() {
        Scene scene = Scene.seeker(COUSIN);
        scene.rig.run(600 * SECOND);
        assertEquals(Lifecycle.JOINING, scene.rig.agent().lifecycle());

        scene.rig.agent().seeds(scene.rig.nowNanos(), SeedList.of(List.of(Swarm.address(0))));
        scene.rig.run(5 * SECOND);

        assertEquals(Lifecycle.READY, scene.rig.agent().lifecycle());
        assertEquals(id(0), scene.view().memberships().getFirst().leader());
    }

    @Test
    void aSeparateTreeHailsSeedsThatAppearLater() {
        Scene scene = Scene.top(COUSIN);
        scene.rig.run(30 * SECOND);

        scene.rig.agent().seeds(scene.rig.nowNanos(), SeedList.of(List.of(Swarm.address(AUNT))));
        scene.rig.run(30 * SECOND);

        assertTrue(scene.told(AUNT).stream().anyMatch(TreeMessage.Hail.class::isInstance));
    }

    private static void answer(Scene scene, long group) {
        Message known = new Message.Known(Swarm.member(COUSIN));
        scene.rig.hear(COUSIN, Datagram.from(id(COUSIN), known).withGroup(group, Scope.GROUP));
    }
}
