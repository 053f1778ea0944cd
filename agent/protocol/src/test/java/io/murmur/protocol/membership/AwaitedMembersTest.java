package io.murmur.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AwaitedMembersTest {
    private static final long SECOND = 1_000_000_000L;

    private final Swarm swarm = Swarm.of(4, Settings.lan(), 5);

    @Test
    void aMemberThatDoesNotReturnFromAPowerCutIsDeadEvenAfterASecondOne() {
        swarm.run(10 * SECOND);
        IntStream.range(0, 4).forEach(swarm::crash);
        swarm.run(20 * SECOND);
        for (long seconds : List.of(1L, 5L)) {
            swarm.reboot(0, true, 1);
            swarm.reboot(1, true, 0);
            swarm.run(seconds * SECOND);
        }
        assertEquals(2, swarm.agent(0).roster().dead());
        assertEquals(List.of(), swarm.agent(0).awaited());
    }

    @Test
    void aLateAgentAwaitsAMemberForAMinute() {
        swarm.run(10 * SECOND);
        IntStream.range(0, 4).forEach(swarm::crash);
        swarm.run(20 * SECOND);
        swarm.reboot(0, true, 1);
        swarm.reboot(1, true, 0);
        List.of(0, 1).forEach(index -> swarm.host(index).lagNanos(SECOND / 10));

        swarm.run(55 * SECOND);
        assertEquals(0, swarm.agent(0).roster().dead());
        assertEquals(2, swarm.agent(0).awaited().size());
        swarm.run(15 * SECOND);
        assertEquals(2, swarm.agent(0).roster().dead());
    }

    @Test
    void aMemberWhoseLeaveWasBeingCheckedIsNotAwaitedInTheNextGroup() {
        MutableContext[] local = new MutableContext[1];
        Rig rig = new Rig(4, Settings.lan(), context -> {
            local[0] = context;
            return new Extension() {};
        });
        rig.receive(2, new Message.Known(Swarm.member(1).with(Status.LEFT)));
        local[0].roster().forEach(AwaitedMembers.of(local[0])::add);
        assertEquals(3, rig.agent().awaited().size());

        local[0].changeGroup(8, Roster.of(List.of(Swarm.member(0))));
        rig.run(SECOND);
        assertEquals(
                Set.of(Swarm.member(2), Swarm.member(3)), Set.copyOf(rig.agent().awaited()));
    }

    @Test
    void aMemberIsAwaitedWhileTheRosterLacksWhatThePeersList() {
        swarm.run(10 * SECOND);
        swarm.crash(0);
        swarm.run(10 * SECOND);
        swarm.rewriting((_, to, bytes) -> to == 0 ? withoutClaimsAbout(Swarm.member(3), bytes) : bytes);
        swarm.reboot(0, true, 1);

        swarm.run(10 * SECOND);
        assertTrue(swarm.agent(0).sync().hasSynchronised());
        assertEquals(List.of(Swarm.member(3)), swarm.agent(0).awaited());
    }

    private static Bytes withoutClaimsAbout(Member lost, Bytes bytes) {
        Datagram sent = Datagram.decoded(bytes);
        List<Message> rest = sent.messages().stream()
                .filter(message -> !isAbout(lost, message))
                .toList();
        return rest.isEmpty()
                ? Bytes.NONE
                : new Datagram(
                                sent.sender(),
                                sent.group(),
                                sent.reach(),
                                sent.roster(),
                                sent.watermark(),
                                sent.root(),
                                rest)
                        .encoded();
    }

    private static boolean isAbout(Member member, Message message) {
        return switch (message) {
            case Message.Known(Member known) -> known.id() == member.id();
            case Message.Update(Member claimed, long _) -> claimed.id() == member.id();
            case Message.Join join -> join.self().id() == member.id();
            default -> false;
        };
    }

    @Test
    void aMemberThatTheRunningSwarmHasForgottenDoesNotReturnAsDead() {
        swarm.run(10 * SECOND);
        swarm.crash(0);
        swarm.act(1, agent -> agent.leave(swarm.nowNanos(), 0));
        swarm.run(10 * SECOND);
        int successor = swarm.join(2); // it never learns of a member that has left
        swarm.run(20 * SECOND);
        List.of(2, 3).forEach(index -> swarm.act(index, agent -> agent.leave(swarm.nowNanos(), 0)));
        swarm.run(10 * SECOND);
        swarm.reboot(0, true, successor);
        swarm.run(10 * SECOND);
        assertNull(swarm.agent(0).roster().find(Swarm.member(1).id()));
        assertEquals(List.of(), swarm.agent(0).awaited());
    }
}
