package io.murmur.protocol.membership;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.testing.Seals;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that of several agents with one identity, as after a data directory is copied, only one stays active. */
class DuplicateIdentityTest {
    private static final long ID = Swarm.member(4).id();

    private final Swarm swarm = Swarm.of(5, Settings.lan(), 92);

    DuplicateIdentityTest() {
        swarm.run(SECOND);
    }

    private static Member copy(Address address, long incarnation) {
        Member original = Swarm.member(4);
        return new Member(original.id(), address, incarnation, Status.ALIVE, original.name());
    }

    private boolean isSilent(int index) {
        return swarm.agent(index).lifecycle() == Lifecycle.SILENT;
    }

    private boolean allSeeItAt(Address address) {
        return IntStream.range(0, 4).allMatch(i -> {
            Member held = swarm.agent(i).roster().find(ID);
            return held != null
                    && held.address().equals(address)
                    && held.status() == Status.ALIVE
                    && swarm.agent(i).roster().live() == 5;
        });
    }

    private List<Event.DuplicateDetected> detections(int index) {
        return swarm.history().observations().stream()
                .filter(observation -> observation.agent() == index)
                .map(observation -> observation.event())
                .filter(Event.DuplicateDetected.class::isInstance)
                .map(Event.DuplicateDetected.class::cast)
                .toList();
    }

    /**
     * The copy's incarnation is below, equal to or above the original's: an old backup, a fresh copy, or one that has
     * run.
     */
    @ParameterizedTest
    @ValueSource(longs = {0, 3, 9})
    void theYoungerDuplicateGoesSilentWithinSeconds(long incarnation) {
        swarm.crash(4);
        swarm.restart(4, 3, 0);
        swarm.run(2 * SECOND);
        int copy = swarm.join(copy(Swarm.address(5), incarnation), Swarm.address(5), 0);
        assertTrue(swarm.until(() -> isSilent(copy), 2 * SECOND));
        swarm.run(SECOND);
        assertEquals(List.of(new Event.DuplicateDetected(Swarm.address(5), false)), detections(4));
        assertEquals(List.of(new Event.DuplicateDetected(Swarm.address(4), true)), detections(copy));
        assertTrue(allSeeItAt(Swarm.address(4)));
        assertEquals(new Outcome.Rejected(WriteRejection.IDENTITY), swarm.put(copy, "key", "value"));
        assertTrue(swarm.put(4, "key", "value") instanceof Outcome.Written);
        swarm.history().clear();
        swarm.run(30 * SECOND);
        assertEquals(0, swarm.history().count(Event.Refuted.class, _ -> true));
        assertEquals(0, swarm.history().count(Event.MemberChanged.class, _ -> true));
        assertTrue(swarm.history().sendings().stream()
                .filter(sending -> sending.from() == copy)
                .allMatch(sending -> sending.sent().to().equals(Swarm.address(4))));
    }

    @Test
    void anAgentThatMovedIsNotADuplicate() {
        swarm.run(2 * SECOND);
        swarm.crash(4);
        swarm.join(copy(Swarm.address(5), 1), Swarm.address(5), 0);
        assertTrue(swarm.until(() -> allSeeItAt(Swarm.address(5)), 5 * SECOND));
        swarm.run(30 * SECOND);
        assertTrue(allSeeItAt(Swarm.address(5)));
        assertEquals(0, swarm.history().count(Event.DuplicateDetected.class, _ -> true));
    }

    /** The configuration was copied too, including the advertised address. */
    @Test
    void detectsACopyThatAdvertisesTheSameAddress() {
        swarm.run(2 * SECOND);
        int copy = swarm.join(Swarm.member(4), Swarm.address(7), 0, 1);
        assertTrue(swarm.until(() -> isSilent(copy), 2 * SECOND));
        swarm.run(SECOND);
        assertEquals(List.of(new Event.DuplicateDetected(Swarm.address(7), false)), detections(4));
        assertTrue(allSeeItAt(Swarm.address(4)));
    }

    /** A NAT rewrites the source address of the agent's datagrams, and forwards the responses. */
    @Test
    void anAgentBehindNatIsNotItsOwnDuplicate() {
        Member member = new Member(5, Swarm.address(8), 0, Status.ALIVE, "behind");
        int behind = swarm.join(member, Swarm.address(9), 0, 1);
        swarm.run(30 * SECOND);
        assertEquals(Lifecycle.READY, swarm.agent(behind).lifecycle());
        assertEquals(0, swarm.history().count(Event.DuplicateDetected.class, _ -> true));
    }

    /** The duplicates ran on opposite sides of a long partition. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void duplicatesDetectEachOtherAfterAPartitionHeals(long incarnation) {
        swarm.network().only((from, to) -> side(from) == side(to));
        int copy = swarm.join(copy(Swarm.address(5), incarnation), Swarm.address(5), 2, 3);
        swarm.run(60 * SECOND);
        assertTrue(!isSilent(4) && !isSilent(copy));
        swarm.network().heal();
        assertTrue(swarm.until(() -> isSilent(copy), 15 * SECOND));
        assertTrue(swarm.until(() -> allSeeItAt(Swarm.address(4)), 15 * SECOND));
        assertTrue(!isSilent(4));
    }

    private static boolean side(int index) {
        return index == 2 || index == 3 || index == 5;
    }

    /** The machines boot from one image that contains an agent's data directory. */
    @ParameterizedTest
    @ValueSource(doubles = {0, 0.2})
    void oneOfManySimultaneousCopiesStaysActive(double loss) {
        swarm.crash(4);
        swarm.network().loss(loss);
        for (int i = 5; i < 13; i++) {
            swarm.join(copy(Swarm.address(i), 1), Swarm.address(i), i % 4);
        }
        assertTrue(swarm.until(
                () -> IntStream.range(5, 13).filter(i -> !isSilent(i)).count() == 1, 10 * SECOND));
        swarm.network().heal();
        swarm.run(10 * SECOND);
        assertEquals(1, IntStream.range(5, 13).filter(i -> !isSilent(i)).count());
        int active = IntStream.range(5, 13).filter(i -> !isSilent(i)).sum();
        assertTrue(allSeeItAt(Swarm.address(active)));
    }

    @Test
    void silentCopiesDetectThatTheOriginalIsGone() {
        int copy = swarm.join(copy(Swarm.address(5), 0), Swarm.address(5), 0);
        int second = swarm.join(copy(Swarm.address(6), 0), Swarm.address(6), 0);
        swarm.run(5 * SECOND);
        assertTrue(isSilent(copy) && isSilent(second));
        swarm.history().clear();
        swarm.crash(4);
        swarm.run(10 * SECOND);
        assertEquals(2, swarm.history().count(Event.DuplicateGone.class, _ -> true));
    }

    /** A CPU-starved agent responds late. Its duplicate must stay silent in the meantime. */
    @Test
    void aDuplicateThatStallsForSecondsIsNotReportedGone() {
        int copy = swarm.join(copy(Swarm.address(5), 0), Swarm.address(5), 0);
        swarm.run(5 * SECOND);
        assertTrue(isSilent(copy));
        swarm.network().only((from, to) -> from != 4 && to != 4);
        swarm.run(4 * SECOND);
        swarm.network().heal();
        swarm.run(10 * SECOND);
        assertTrue(isSilent(copy));
        assertEquals(0, swarm.history().count(Event.DuplicateGone.class, _ -> true));
    }

    /** A third party replays datagrams from a previous run of the agent. */
    @Test
    void replayedDatagramsDoNotSilenceAnAgent() {
        Rig rig = new Rig(5, Settings.lan());
        long own = Swarm.member(0).id();
        Message.Ping old = new Message.Ping(12, 1);
        rig.receive(3, Datagram.from(own, old));
        rig.receive(3, Datagram.from(own, new Message.Ack(12), new Message.Ping(0, 1)));
        rig.run(10 * SECOND);
        assertEquals(Lifecycle.READY, rig.agent().lifecycle());
        assertEquals(List.of(), rig.events(Event.DuplicateDetected.class));
    }

    /** Makes an agent challenge the address of member 3, and returns the challenge. */
    private static Message.Ping challengeOf(Rig rig) {
        rig.receive(3, Datagram.from(Swarm.member(0).id(), new Message.Digest(1)));
        return (Message.Ping) rig.sentTo(Swarm.address(3)).getLast();
    }

    @Test
    void theSignedResponseKeepsItsFormat() {
        Rig rig = new Rig(5, Settings.lan());
        long own = Swarm.member(0).id();
        Message.Ping challenge = challengeOf(rig);
        HexFormat hex = HexFormat.of();
        byte[] signed = hex.parseHex(hex.toHexDigits(challenge.sequence())
                + hex.toHexDigits(challenge.target() | Long.MIN_VALUE) + "0000000000000001");
        Bytes signature = Seals.signature(own, rig.hasher().hash(Domain.DUPLICATE, signed, 0, signed.length));
        Message proof = new Message.Extension(Bytes.of(hex.parseHex("ff" + hex.formatHex(signature.toArray()))));
        rig.receive(3, Datagram.from(own, new Message.Ack(challenge.sequence()), new Message.Ping(0, 1), proof));

        assertEquals(Lifecycle.SILENT, rig.agent().lifecycle());
    }

    @Test
    void aResponseWithoutTheKeySilencesNobody() {
        Rig rig = new Rig(5, Settings.lan());
        long own = Swarm.member(0).id();
        Message.Ack ack = new Message.Ack(challengeOf(rig).sequence());
        rig.receive(3, Datagram.from(own, ack, new Message.Ping(0, 1)));

        assertEquals(Lifecycle.READY, rig.agent().lifecycle());
        assertEquals(List.of(new Refused(own, Refusal.DUPLICATE)), rig.events(Refused.class));
    }

    /** The liar has the agent sign its own nonce, and then presents the signature with an earlier start time. */
    @Test
    void anAgentsOwnSignatureDoesNotSilenceIt() {
        Rig rig = new Rig(5, Settings.lan());
        long own = Swarm.member(0).id();
        Message.Ping challenge = challengeOf(rig);
        for (long start : new long[] {1, challenge.target() - 1, challenge.target()}) {
            rig.receive(3, Datagram.from(own, new Message.Ping(challenge.sequence(), start)));
            for (Message signature : rig.sent()) {
                if (signature instanceof Message.Extension) {
                    Message ack = new Message.Ack(challenge.sequence());
                    rig.receive(3, Datagram.from(own, ack, new Message.Ping(0, start), signature));
                }
            }
        }

        assertEquals(Lifecycle.READY, rig.agent().lifecycle());
        assertEquals(2, rig.events(Refused.class).size());
    }

    /** Neither copy can prove its key, so both stay active and refute each other. */
    @Test
    void duplicatesWithoutSignaturesRarelyRaiseTheirIncarnations() {
        swarm.rewriting((_, _, bytes) -> {
            Datagram sent = Datagram.decoded(bytes);
            boolean signed = sent.messages().getLast() instanceof Message.Extension;
            return signed
                    ? Datagram.from(ID, sent.messages().get(0), sent.messages().get(1))
                            .encoded()
                    : bytes;
        });
        int copy = swarm.join(copy(Swarm.address(5), 1), Swarm.address(5), 0);
        swarm.run(150 * SECOND);
        swarm.history().clear();
        swarm.run(60 * SECOND);

        assertTrue(!isSilent(4) && !isSilent(copy));
        long refutations = swarm.history().count(Event.Refuted.class, _ -> true);
        assertTrue(refutations <= 4, refutations + " refutations in a minute");
    }

    @Test
    void aSilentAgentLeavesWithoutAnAnnouncement() {
        int copy = swarm.join(copy(Swarm.address(5), 0), Swarm.address(5), 0);
        swarm.run(5 * SECOND);
        swarm.act(copy, agent -> agent.leave(swarm.nowNanos(), 0));
        assertEquals(Lifecycle.LEFT, swarm.agent(copy).lifecycle());
        swarm.run(30 * SECOND);
        assertTrue(allSeeItAt(Swarm.address(4)));
        List<Agent> others = swarm.running().subList(0, 5);
        assertTrue(others.stream().allMatch(agent -> agent.lifecycle() == Lifecycle.READY));
    }
}
