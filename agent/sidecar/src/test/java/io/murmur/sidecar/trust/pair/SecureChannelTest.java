package io.murmur.sidecar.trust.pair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.sidecar.trust.pair.Wire.End;
import io.murmur.sidecar.trust.pair.Wire.Packet;
import io.murmur.sidecar.trust.security.Envelope;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OpenResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Honest agents keep reaching each other, whatever happens to their pair keys. */
class SecureChannelTest {
    private final Wire wire = new Wire();
    private final End ada = wire.start(1, 3);

    @Test
    void theFirstDatagramFollowsThreeGreetingsAndDoesNotGrow() {
        End bob = wire.start(2, 3);
        Bytes probe = ada.probe(bob.address);

        assertEquals(List.of(90, 162, 178, probe.length() + Envelope.OVERHEAD_BYTES), lengths(wire.settle()));
        assertEquals(List.of(probe), bob.received);
        bob.probe(ada.address);
        assertEquals(List.of(3), versions(wire.settle()));
        assertEquals(1, ada.received.size());
    }

    @Test
    void agentsWithALowerMinimumNeverGreetEachOther() {
        End bob = wire.start(2, 1);
        End eve = wire.start(3, 2);
        bob.probe(eve.address);
        eve.probe(bob.address);

        assertEquals(List.of(2, 2), versions(wire.settle()));
        assertFalse(eve.channel.provesSenders());
        assertTrue(ada.channel.provesSenders());
    }

    @ParameterizedTest(name = "{0} and {1}, which restarts with {2}")
    @CsvSource({"3,3,3", "3,3,1", "3,1,3", "3,1,1", "1,3,3", "1,3,1", "1,1,3", "2,3,2"})
    void theFirstProbeAfterARestartArrives(int senderMin, int before, int after) {
        End sender = wire.start(2, senderMin);
        End old = wire.start(3, before);
        assertTrue(sender.reaches(old) && old.reaches(sender));
        End restarted = wire.start(3, after, old.owner, Admission.OPEN);

        assertTrue(sender.reaches(restarted));
        assertTrue(restarted.reaches(sender));
        assertEquals(List.of(), sender.refusals);
        assertEquals(List.of(), restarted.refusals);
        assertEquals(List.of(), restarted.failures);
    }

    @Test
    void aNewAgentAtAnOldAddressIsReached() {
        assertTrue(ada.reaches(wire.start(2, 3)));

        assertTrue(ada.reaches(wire.start(2, 3)));
    }

    @Test
    void anAgentWithoutPairKeysThatReplacesAPeerIsSentAVersionThatItReads() {
        End bob = wire.start(2, 1);
        assertTrue(ada.reaches(bob));

        List<Packet> sent = List.of();
        for (int i = 0; i < 3; i++) {
            bob.probe(ada.address);
            sent = wire.settle(_ -> false);
            wire.pass(Wire.SECOND);
        }
        assertEquals(List.of(3, 2), versions(sent), "while it is silent");

        wire.deliver(new Packet(ada.address, bob.address, wire.seal(2, wire.probe(ada.owner.id()))));
        bob.probe(ada.address);
        assertEquals(List.of(4), versions(wire.settle(_ -> false)), "once it has sent, what it announced");
    }

    @Test
    void aSilentAddressIsSentAVersionThatEveryReleaseReads() {
        End bob = wire.start(2, 2);
        End eve = wire.start(3, 2);
        assertTrue(eve.reaches(bob));

        for (int i = 0; i < Peers.UNANSWERED_MAX + 2; i++) {
            bob.probe(eve.address);
        }
        wire.pass(Wire.SECOND);
        bob.probe(eve.address);

        assertEquals(List.of(4, 4, 4, 2, 4, 2), versions(wire.settle()));
    }

    @Test
    void aMemberThatIgnoresGreetingsIsReportedAfterATimeout() {
        for (int second = 0; second <= 6; second++) {
            assertEquals(List.of(), ada.failures);
            wire.deliver(new Packet(Wire.address(2), ada.address, wire.seal(2, wire.probe(7))));
            wire.pass(Wire.SECOND * 9 / 10);
        }

        assertEquals(List.of(OpenResult.OTHER_VERSION), ada.failures);
        assertEquals(List.of(), ada.received);
    }

    @Test
    void agentsThatGreetEachOtherAtOnceLoseNothing() {
        End bob = wire.start(2, 3);
        Bytes toBob = ada.probe(bob.address);
        Bytes toAda = bob.probe(ada.address);
        wire.settle();

        assertTrue(bob.received.contains(toBob) && ada.received.contains(toAda));
        ada.probe(bob.address);
        bob.probe(ada.address);
        assertEquals(List.of(3, 3), versions(wire.settle()));
    }

    @Test
    void anAgentReachesItselfAndItsTwin() {
        End twin = wire.start(2, 3, ada.owner, Admission.OPEN);

        assertTrue(ada.reaches(ada) && ada.reaches(twin) && twin.reaches(ada) && ada.reaches(ada));
    }

    @ParameterizedTest(name = "from an agent with minimum {0}")
    @CsvSource({"1", "3"})
    void aPeerIsReachedAtAnAddressThatItDoesNotSendFrom(int senderMin) {
        End bob = wire.start(2, senderMin);
        Address advertised = wire.alias(9, ada);
        Bytes first = bob.probe(advertised);
        wire.settle();
        assertTrue(ada.received.contains(first));

        End restarted = wire.start(1, 3, ada.owner, Admission.OPEN);
        wire.alias(9, restarted);
        wire.pass(2 * Wire.SECOND);
        Bytes second = bob.probe(advertised);
        wire.settle();
        assertTrue(restarted.received.contains(second));
    }

    @Test
    void aPairOutlastsAKeyRotationAndNeedsOneOfTheSwarmsKeys() {
        End bob = wire.start(2, 3);
        assertTrue(ada.reaches(bob));
        String next = Keyring.generate(Wire.RANDOM);

        for (List<String> keys : List.of(List.of(Wire.KEY, next), List.of(next, Wire.KEY), List.of(next))) {
            for (End end : List.of(ada, bob)) {
                end.channel.keyring(Keyring.of("murmur", keys));
                assertTrue(ada.reaches(bob) && bob.reaches(ada));
            }
        }

        bob.channel.keyring(Wire.KEYRING);
        assertFalse(bob.reaches(ada));
    }

    @Test
    void anAgentWithOnlyTheOldKeyIsGreetedDuringARotation() {
        ada.channel.keyring(Keyring.of("murmur", List.of(Keyring.generate(Wire.RANDOM), Wire.KEY)));
        End bob = wire.start(2, 3);

        assertTrue(ada.reaches(bob) && bob.reaches(ada));
    }

    @Test
    void anEvictedPeerGreetsAgain() {
        End small = wire.start(
                2,
                "envelopeMin: 3, sendersMax: 2",
                new SecureChannel.Keys(Wire.KEYRING, Wire.newKey(), Admission.OPEN));
        List<End> others = List.of(ada, wire.start(3, 3), wire.start(4, 3), wire.start(5, 1));

        for (int round = 0; round < 3; round++) {
            others.forEach(other -> assertTrue(other.reaches(small) && small.reaches(other)));
            assertEquals(2, small.channel.peers().size());
            wire.pass(2 * Wire.SECOND);
        }
    }

    @ParameterizedTest(name = "packet {0}")
    @CsvSource({"0", "1", "2", "3"})
    void theNextProbeRepairsALostPacket(int lost) {
        End bob = wire.start(2, 3);
        ada.probe(bob.address);
        int[] number = {0};
        wire.settle(_ -> number[0]++ != lost);
        wire.pass(Backlog.HELLO_INTERVAL_NANOS);

        assertTrue(ada.reaches(bob));
    }

    @Test
    void aBurstToAnUnknownPeerCostsOneHelloAndKeepsItsNewestDatagrams() {
        End bob = wire.start(2, 3);
        List<Bytes> sent =
                Stream.generate(() -> ada.probe(bob.address)).limit(100).toList();

        assertEquals(1, wire.packets.size());
        wire.settle();
        assertEquals(sent.subList(100 - Backlog.PER_ADDRESS_MAX, 100), bob.received);
    }

    @Test
    void theBacklogIsBoundedAndExpires() {
        int[] overflows = {0};
        Backlog backlog = new Backlog(_ -> overflows[0]++);
        for (int port = 0; port < 10_000; port++) {
            backlog.add(Wire.address(port), Bytes.NONE, 0);
        }
        assertEquals(Backlog.SIZE_MAX, backlog.size());

        backlog.add(Wire.address(0), Bytes.NONE, Backlog.TIMEOUT_NANOS + 1);
        assertEquals(2, backlog.size());
        assertEquals(10_000 - Backlog.SIZE_MAX / 2, overflows[0]);
    }

    @Test
    void theKernelKnowsWhatTheEnvelopeLeavesOfTheLowestMtu() {
        assertEquals(1_200 - Envelope.OVERHEAD_BYTES, DatagramLayout.DATAGRAM_BYTES);
    }

    @Test
    void aDatagramWaitsWithTheGreetingsOnlyUntilItsPairKeyExists() {
        Wire.End first = wire.start(11, 3);
        Wire.End second = wire.start(12, 3);
        first.probe(second.address);
        wire.deliver(wire.packets.remove());
        wire.deliver(wire.packets.remove());
        Wire.Packet confirm = wire.packets.remove();
        byte[] probe = wire.packets.remove().bytes().toArray();

        assertTrue(second.channel.involvesGreeting(
                confirm.bytes().toArray(), 0, confirm.bytes().length()));
        assertTrue(second.channel.involvesGreeting(probe, 0, probe.length));
        wire.deliver(confirm);
        assertFalse(second.channel.involvesGreeting(probe, 0, probe.length));
    }

    @Test
    void aHostMessageNeedsNoPairKeyAndNeverReachesTheKernel() {
        End bob = wire.start(2, 1);
        List<Bytes> bodies = new ArrayList<>();
        Bytes body = Bytes.of(new byte[HostChannel.BODY_BYTES_MAX]);
        ada.channel.listen(200, (_, received) -> bodies.add(received));
        bob.channel.sendHostMessage(ada.address, 200, body);
        wire.settle();

        assertEquals(List.of(body), bodies);
        assertEquals(List.of(), ada.received);
        assertEquals(List.of(), ada.channel.peers());
    }

    private static List<Integer> versions(List<Packet> packets) {
        return packets.stream().map(Packet::version).toList();
    }

    private static List<Integer> lengths(List<Packet> packets) {
        return packets.stream().map(packet -> packet.bytes().length()).toList();
    }
}
