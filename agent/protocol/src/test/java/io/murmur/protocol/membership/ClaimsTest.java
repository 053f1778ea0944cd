package io.murmur.protocol.membership;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Message;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks how one agent applies claims about members. */
class ClaimsTest {
    private final Rig rig = new Rig(5, Settings.lan());

    private Member member(int index) {
        Member member = rig.agent().roster().find(Swarm.member(index).id());
        assertNotNull(member);
        return member;
    }

    private static Message.Update claim(int index, long incarnation, Status status) {
        return claim(index, incarnation, status, 1);
    }

    private static Message.Update claim(int index, long incarnation, Status status, int source) {
        return new Message.Update(
                Swarm.member(index).with(incarnation, status),
                Swarm.member(source).id());
    }

    @Test
    void theHigherIncarnationWinsAndThenTheMoreSevereStatus() {
        rig.receive(1, claim(2, 3, Status.ALIVE));
        assertEquals(3, member(2).incarnation());
        rig.receive(1, claim(2, 2, Status.DEAD));
        assertEquals(Status.ALIVE, member(2).status());
        rig.receive(1, claim(2, 3, Status.DEAD)).run(4 * SECOND);
        assertEquals(Status.DEAD, member(2).status());
        rig.receive(1, claim(2, 3, Status.ALIVE));
        assertEquals(Status.DEAD, member(2).status());
        rig.receive(1, claim(2, 4, Status.ALIVE));
        assertEquals(Status.ALIVE, member(2).status());
    }

    @Test
    void aNewClaimDoesNotWaitForThoseThatWereSentAlready() {
        Rig large = new Rig(600, Settings.lan());
        IntStream.range(3, 600).forEach(index -> large.receive(1, claim(index, 1, Status.ALIVE)));
        large.run(2 * SECOND).sent();
        Message late = claim(2, 1, Status.ALIVE);

        assertTrue(Collections.frequency(large.receive(1, late).run(SECOND).sent(), late) > 1);
    }

    @Test
    void claimsAboutUnknownDeadAreIgnored() {
        for (Status gone : List.of(Status.DEAD, Status.LEFT)) {
            rig.receive(1, claim(9, 0, gone));
            assertNull(rig.agent().roster().find(Swarm.member(9).id()));
        }
        rig.receive(1, claim(9, 0, Status.ALIVE));
        assertEquals(Status.ALIVE, member(9).status());
    }

    @Test
    void aClaimAgainstThisAgentIsRefutedWithAHigherIncarnation() {
        for (Status contrary : List.of(Status.SUSPECT, Status.DEAD, Status.LEFT)) {
            long before = member(0).incarnation();
            rig.receive(1, claim(0, before, contrary));
            assertEquals(Swarm.member(0).with(before + 1, Status.ALIVE), member(0));
            assertEquals(List.of(new Event.Refuted(before + 1)), rig.events(Event.Refuted.class));
        }
    }

    @Test
    void aForgedClaimAtTheHighestIncarnationIsRefuted() {
        long half = 1L << 62;
        rig.receive(2, claim(0, half, Status.DEAD), claim(2, half, Status.ALIVE));
        assertEquals(half + 1, member(0).incarnation());
        rig.receive(2, claim(0, Long.MAX_VALUE, Status.DEAD), claim(2, Long.MAX_VALUE, Status.LEFT));
        assertEquals(Swarm.member(0).with(0, Status.ALIVE), member(0));
        assertEquals(Status.LEFT, member(2).status());
        rig.receive(1, claim(2, 0, Status.ALIVE));
        assertEquals(Status.ALIVE, member(2).status());
    }

    /** A slow agent must not keep accusing others at the full rate (Lifeguard §IV-A). */
    @Test
    void anAgentThatIsSuspectedSlowsDown() {
        rig.receive(1, claim(0, 0, Status.SUSPECT));
        assertEquals(List.of(new Event.AwarenessChanged(1)), rig.events(Event.AwarenessChanged.class));
        rig.receive(1, claim(0, 0, Status.SUSPECT), claim(0, 5, Status.ALIVE));
        assertEquals(List.of(), rig.events(Event.AwarenessChanged.class));
        rig.receive(1, claim(0, 6, Status.DEAD));
        assertEquals(List.of(new Event.AwarenessChanged(2)), rig.events(Event.AwarenessChanged.class));
    }

    @Test
    void aStaleClaimAgainstThisAgentIsNotRefuted() {
        rig.receive(1, claim(0, 4, Status.SUSPECT));
        assertEquals(5, member(0).incarnation());
        rig.receive(1, claim(0, 4, Status.DEAD), claim(0, 5, Status.ALIVE));
        assertEquals(5, member(0).incarnation());
    }

    /** The refutation wraps around, and the incarnation must stay non-negative. */
    @Test
    void aClaimWithTheHighestIncarnationDoesNoHarm() {
        for (Status status : Status.values()) {
            rig.receive(1, claim(0, Long.MAX_VALUE, status));
            rig.receive(1, claim(0, Long.MAX_VALUE - 1, status));
        }
        assertEquals(Status.ALIVE, member(0).status());
        assertTrue(member(0).incarnation() >= 0);
    }

    /**
     * This agent's own probe fails too, which makes two accusers and takes the timeout halfway down its logarithmic
     * scale.
     */
    @Test
    void aSuspicionWithFewConfirmationsHasALongTimeout() {
        Rig few = new Rig(20, Settings.lan());
        few.receive(1, claim(2, 0, Status.SUSPECT));
        few.run(2_500 * MILLI);
        assertEquals(Status.SUSPECT, few.status(2));
        few.run(4_000 * MILLI);
        assertEquals(Status.DEAD, few.status(2));
    }

    @Test
    void confirmationsShortenTheSuspicionTimeout() {
        Rig confirmed = new Rig(20, Settings.lan());
        confirmed.receive(1, claim(2, 0, Status.SUSPECT, 1));
        for (int accuser = 3; accuser < 6; accuser++) {
            confirmed.receive(accuser, claim(2, 0, Status.SUSPECT, accuser));
        }
        confirmed.run(700 * MILLI);
        assertEquals(Status.SUSPECT, confirmed.status(2));
        confirmed.run(1_500 * MILLI);
        assertEquals(Status.DEAD, confirmed.status(2));
    }

    @Test
    void oneAccuserThatRepeatsItselfConfirmsNothing() {
        Rig repeated = new Rig(20, Settings.lan());
        for (int i = 0; i < 10; i++) {
            repeated.receive(1, claim(2, 0, Status.SUSPECT, 1));
        }
        repeated.run(1_100 * MILLI);
        assertEquals(Status.SUSPECT, repeated.status(2));
    }

    @Test
    void aTimelyRefutationClearsTheSuspicion() {
        rig.receive(1, claim(2, 0, Status.SUSPECT)).receive(2, claim(2, 1, Status.ALIVE, 2));
        rig.run(600 * MILLI);
        assertEquals(Status.ALIVE, member(2).status());
    }

    @Test
    void aSenderThatIsMarkedDeadIsNotified() {
        rig.receive(1, claim(2, 0, Status.DEAD)).run(4 * SECOND);
        rig.sent();
        rig.receive(2, new Message.Digest(1));
        assertTrue(rig.sentTo(Swarm.address(2)).contains(claim(2, 0, Status.DEAD, 0)));
    }

    @Test
    void aPingForAnotherAgentIsNotAcknowledged() {
        rig.receive(1, new Message.Ping(7, Swarm.member(3).id()));
        assertTrue(rig.sentTo(Swarm.address(1)).stream().noneMatch(Message.Ack.class::isInstance));
        rig.receive(1, new Message.Ping(8, Swarm.member(0).id()));
        assertTrue(rig.sentTo(Swarm.address(1)).contains(new Message.Ack(8)));
    }

    @Test
    void aRelayForwardsTheAckOrSendsANack() {
        rig.receive(1, new Message.PingRequest(40, Swarm.member(2).id(), Swarm.address(2)));
        Message.Ping ping = rig.sentTo(Swarm.address(2)).stream()
                .filter(Message.Ping.class::isInstance)
                .map(Message.Ping.class::cast)
                .findFirst()
                .orElseThrow();
        assertEquals(Swarm.member(2).id(), ping.target());
        rig.receive(2, new Message.Ack(ping.sequence()));
        assertEquals(List.of(new Message.Ack(40)), rig.sentTo(Swarm.address(1)));
        rig.receive(1, new Message.PingRequest(41, Swarm.member(3).id(), Swarm.address(3)));
        rig.sent();
        rig.run(200 * MILLI);
        assertTrue(rig.sentTo(Swarm.address(1)).contains(new Message.Nack(41)));
    }

    /** Ping requests from peers must not crowd out the agent's own probes. */
    @Test
    void requestsOfOthersDoNotKeepAnAgentFromProbing() {
        for (int i = 0; i < 200; i++) {
            rig.receive(1, new Message.PingRequest(i, Swarm.member(50 + i).id(), Swarm.address(50 + i)));
        }
        rig.sent();
        boolean own = rig.run(150 * MILLI).sent().stream()
                .anyMatch(message -> message instanceof Message.Ping ping && isMember(ping.target()));
        for (int i = 0; i < 20; i++) {
            for (int j = 0; j < 50; j++) {
                rig.receive(1, new Message.PingRequest(j, Swarm.member(50 + j).id(), Swarm.address(50 + j)));
            }
            rig.sent();
            own |= rig.run(100 * MILLI).sent().stream()
                    .anyMatch(message -> message instanceof Message.Ping ping && isMember(ping.target()));
        }
        assertTrue(own, "the agent sent no probe of its own");
    }

    private static boolean isMember(long id) {
        for (int i = 1; i < 5; i++) {
            if (Swarm.member(i).id() == id) {
                return true;
            }
        }
        return false;
    }
}
