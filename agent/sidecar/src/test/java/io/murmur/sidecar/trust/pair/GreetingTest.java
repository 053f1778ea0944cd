package io.murmur.sidecar.trust.pair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.pair.Wire.End;
import io.murmur.sidecar.trust.pair.Wire.Packet;
import io.murmur.sidecar.trust.security.Envelope;
import io.murmur.sidecar.trust.security.KeyAgreement;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OpenResult;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.PairKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What a holder of the swarm's key cannot do with greetings. */
class GreetingTest {
    private static final Bytes TICKET = Bytes.of(new byte[Admission.CREDENTIAL_BYTES_MAX]);
    private static final Bytes ANY_COOKIE = Bytes.of(new byte[Cookies.BYTES]);
    private static final Refused BAD_GREETING = new Refused(Refused.UNKNOWN, Refusal.GREETING);

    private final Wire wire = new Wire();
    private final Tickets adasTickets = new Tickets(TICKET);
    private final End ada = wire.start(1, 3, Wire.newKey(), adasTickets);
    private final End bob = wire.start(2, 3, Wire.newKey(), new Tickets(TICKET));

    /** Admits the holders of a ticket. */
    private static final class Tickets implements Admission {
        final List<Refusal> denials = new ArrayList<>();
        Bytes own;
        boolean required = true;
        boolean sends = true;
        int checks;

        Tickets(Bytes own) {
            this.own = own;
        }

        @Override
        public Bytes credential() {
            return own;
        }

        @Override
        public @Nullable Refusal check(Bytes publicKey, Bytes credential) {
            checks++;
            return !required || credential.equals(TICKET) ? null : Refusal.NO_PASSPORT;
        }

        @Override
        public boolean sends() {
            return sends;
        }

        @Override
        public void refusedBy(Address peer, Refusal reason) {
            denials.add(reason);
        }
    }

    @Test
    void aDatagramInAnotherMembersNameIsRefusedAndBlamesItsSender() {
        bob.send(ada.address, wire.probe(bob.owner.id() + 1));
        wire.settle();

        assertEquals(List.of(), ada.received);
        assertEquals(List.of(new Refused(bob.owner.id(), Refusal.IMPERSONATION)), ada.refusals);
    }

    @Test
    void aConfirmWithAnotherAgentsKeyAndCredentialIsRefused() {
        Greeting.Response response = respond(Wire.address(9));
        Credentials stolen = new Credentials(bob.owner.publicKey(), TICKET);

        wire.inject(Wire.address(9), ada, confirm(response, Wire.newKey(), stolen));

        assertEquals(List.of(BAD_GREETING), ada.refusals);
        assertEquals(List.of(), ada.channel.peers());
    }

    @Test
    void aConfirmBindsOnlyTheAddressThatReceivedItsCookie() {
        assertTrue(ada.reaches(bob));
        OwnerKey eve = Wire.newKey();

        wire.inject(bob.address, ada, confirm(respond(Wire.address(9)), eve, new Credentials(eve.publicKey(), TICKET)));

        assertEquals(2, ada.channel.peers().size());
        ada.probe(bob.address);
        assertEquals(1, wire.settle().size());
        assertEquals(2, bob.received.size());
    }

    @Test
    void aForgedCounterDoesNotBlockAnotherAgentsGreetings() throws GeneralSecurityException {
        bob.probe(Wire.address(9));
        byte[] header = Arrays.copyOf(wire.packets.remove().bytes().toArray(), 25);
        Arrays.fill(header, 21, 25, (byte) 0xFF);
        SecretKey key = KDF.getInstance("HKDF-SHA256")
                .deriveKey(
                        "AES",
                        HKDFParameterSpec.ofExtract()
                                .addIKM(Base64.getDecoder().decode(Wire.KEY))
                                .addSalt("murmur host message 3 murmur".getBytes(StandardCharsets.US_ASCII))
                                .thenExpand(Arrays.copyOfRange(header, 5, 21), 32));
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                Cipher.ENCRYPT_MODE,
                key,
                new GCMParameterSpec(128, ByteBuffer.allocate(12).putInt(8, -1).array()));
        byte[] forged = ByteBuffer.allocate(Envelope.OVERHEAD_BYTES)
                .put(header)
                .put(cipher.doFinal(new byte[Envelope.STAMP_BYTES]))
                .array();

        wire.deliver(new Packet(Wire.address(9), ada.address, Bytes.of(forged)));

        assertEquals(List.of(OpenResult.OPENED), ada.results);
        assertTrue(bob.reaches(ada));
    }

    @Test
    void anAgentThatHasStoppedSendingIsNotSeenUnderTheOldKey() {
        assertTrue(ada.reaches(bob));
        bob.channel.evictIf(_ -> true);
        bob.channel.keyring(Keyring.of("murmur", List.of(Keyring.generate(new SecureRandom()))));
        bob.results.clear();
        adasTickets.sends = false;

        assertFalse(ada.reaches(bob));
        ada.channel.greetAgain();
        assertFalse(ada.reaches(bob));
        assertEquals(List.of(), bob.results);

        adasTickets.sends = true;
        assertFalse(ada.reaches(bob));
        assertTrue(bob.results.contains(OpenResult.OTHER_KEY));
    }

    @Test
    void anExpiredCookieIsRefused() {
        Greeting.Response response = respond(bob.address);
        wire.pass(Cookies.LIFETIME_NANOS);

        wire.inject(bob.address, ada, confirm(response, bob.owner, new Credentials(bob.owner.publicKey(), TICKET)));

        assertEquals(List.of(BAD_GREETING), ada.refusals);
    }

    @Test
    void aRecordedSessionCannotBeReplayedAfterAnEvictionOrARestart() {
        End small = wire.start(
                3,
                "envelopeMin: 3, sendersMax: 1",
                new SecureChannel.Keys(Wire.KEYRING, Wire.newKey(), new Tickets(TICKET)));
        bob.probe(small.address);
        List<Packet> recorded = wire.settle();
        Runnable replay = () -> {
            wire.inject(bob.address, small, wire.open(recorded.get(2)));
            wire.deliver(recorded.get(3));
            wire.packets.clear();
        };

        replay.run();
        small.channel.evictIf(_ -> true);
        replay.run();
        assertTrue(ada.reaches(small));
        replay.run();
        assertEquals(2, small.received.size());

        End restarted = wire.start(3, 3, small.owner, Admission.OPEN);
        replay.run();
        assertEquals(List.of(), restarted.received);
    }

    @Test
    void anAgentWithoutACredentialIsRefusedInBothDirectionsAndLearnsWhy() {
        Tickets tickets = new Tickets(Bytes.NONE);
        End eve = wire.start(3, 3, Wire.newKey(), tickets);

        assertFalse(eve.reaches(ada));
        assertEquals(new Refused(eve.owner.id(), Refusal.NO_PASSPORT), ada.refusals.getFirst());
        assertFalse(ada.reaches(eve));
        assertEquals(new Refused(Refused.UNKNOWN, Refusal.NO_PASSPORT), ada.refusals.getLast());
        assertEquals(ada.refusals.size(), tickets.denials.size());

        tickets.own = TICKET;
        wire.pass(Wire.SECOND);
        assertTrue(eve.reaches(ada));
    }

    @Test
    void onlyASilentPeerIsRemovedAndItCanReturn() {
        End eve = wire.start(3, 3, Wire.newKey(), new Tickets(TICKET));
        assertTrue(eve.reaches(ada) && bob.reaches(ada));
        ada.channel.removeIdle(_ -> true);
        assertTrue(bob.reaches(ada));
        ada.channel.removeIdle(_ -> false);
        assertEquals(2, ada.channel.peers().size());
        assertTrue(bob.reaches(ada));

        ada.channel.removeIdle(_ -> true);

        assertEquals(
                List.of(bob.owner.id()),
                ada.channel.peers().stream().map(Credentials::id).toList());
        wire.pass(Wire.SECOND);
        assertTrue(eve.reaches(ada));
    }

    @Test
    void anEvictedPeerMustPassTheCheckAgain() {
        Tickets tickets = new Tickets(TICKET);
        End eve = wire.start(3, 3, Wire.newKey(), tickets);
        assertTrue(eve.reaches(ada) && bob.reaches(ada));
        tickets.own = Bytes.NONE;

        ada.channel.evictIf(peer -> peer.id() == eve.owner.id());

        assertFalse(eve.reaches(ada));
        assertEquals(
                List.of(bob.owner.id()),
                ada.channel.peers().stream().map(Credentials::id).toList());
    }

    @Test
    void greetingAgainReplacesTheCachedCredential() {
        Tickets tickets = new Tickets(TICKET);
        End renewing = wire.start(4, 3, Wire.newKey(), tickets);
        Tickets lenient = new Tickets(TICKET);
        lenient.required = false;
        End open = wire.start(5, 3, Wire.newKey(), lenient);
        assertTrue(renewing.reaches(open));

        tickets.own = TICKET.part(0, 1);
        renewing.channel.greetAgain();

        assertTrue(renewing.reaches(open));
        assertEquals(List.of(new Credentials(renewing.owner.publicKey(), tickets.own)), open.channel.peers());
    }

    @Test
    void theFirstKeyKeepsAnId() {
        PairTable table = new PairTable(4);
        KeyAgreement own = new KeyAgreement(ada.owner);
        Credentials first = new Credentials(bob.owner.publicKey(), Bytes.NONE);
        PairKey key =
                Objects.requireNonNull(PairKey.derive(own, PairKey.Role.RESPONDER, first.publicKey(), Bytes.NONE));
        PairKey next = Objects.requireNonNull(PairKey.derive(own, PairKey.Role.RESPONDER, first.publicKey(), TICKET));
        table.add(new Cookies.Issued(bob.address, 1), PairKey.Role.RESPONDER, key, first, 2);
        // no test can find two keys with one id, so this one pairs the id with another key
        Credentials second = new Credentials(ada.owner.publicKey(), Bytes.NONE);

        assertFalse(table.conflicts(next, first));
        assertTrue(table.conflicts(next, second));
        table.evictIf(_ -> true);
        assertFalse(table.conflicts(next, second));
    }

    @Test
    void spoofedDatagramsNeitherBreakAPairNorAreAmplified() {
        bob.probe(ada.address);
        byte[] unknownSession = wire.settle().getLast().bytes().toArray();
        unknownSession[13] ^= 1;

        for (int i = 0; i < 50; i++) {
            wire.pass(Wire.SECOND / 10);
            for (Bytes spoofed :
                    List.of(Bytes.of(unknownSession), wire.seal(2, wire.probe(7)), wire.seal(2, Bytes.NONE))) {
                wire.deliver(new Packet(bob.address, ada.address, spoofed));
                assertTrue(wire.packets.stream()
                                .mapToInt(reply -> reply.bytes().length())
                                .sum()
                        <= spoofed.length());
                wire.settle();
            }
            wire.inject(ada.address, bob, new Greeting.Reset(i).encode());
            assertTrue(bob.reaches(ada));
        }

        assertFalse(bob.results.contains(OpenResult.UNPAIRED));
        assertTrue(adasTickets.checks <= 6, adasTickets.checks + " handshakes in 5 s");
    }

    @Test
    void aFloodOfHellosLeavesNoStateAndStopsNoProbe() {
        assertTrue(bob.reaches(ada));
        End stranger = wire.start(3, 3, Wire.newKey(), new Tickets(TICKET));

        for (int host = 0; host < 20_000; host++) {
            wire.inject(machine(host), ada, new Greeting.Hello(ANY_COOKIE, true).encode());
        }

        assertTrue(wire.packets.size() <= Greeter.HELLOS.burst());
        assertEquals(20_000 - wire.packets.size(), ada.refusals.size());
        assertEquals(Set.of(new Refused(Refused.UNKNOWN, Refusal.RATE)), Set.copyOf(ada.refusals));
        assertEquals(1, adasTickets.checks);
        assertTrue(bob.reaches(ada) && ada.reaches(bob) && ada.reaches(stranger));
    }

    @Test
    void aFloodFromOneAddressLeavesRoomForOthers() {
        for (int i = 0; i < 5_000; i++) {
            wire.inject(Wire.address(9), ada, new Greeting.Hello(ANY_COOKIE, true).encode());
        }

        assertEquals(Greeter.HELLOS_PER_SOURCE.burst(), wire.packets.size());
        assertTrue(bob.reaches(ada));
    }

    @Test
    void aFloodFromAllPortsOfOneMachineLeavesRoomForOthers() {
        for (int port = 0; port < 5_000; port++) {
            wire.inject(new Address(0, machine(0).low(), port), ada, new Greeting.Hello(ANY_COOKIE, true).encode());
        }

        assertEquals(Greeter.HELLOS.burst() / 2, wire.packets.size());
        assertTrue(bob.reaches(ada));
    }

    @Test
    void aFloodOfValidConfirmsIsLimitedAndDoesNotDelayTheAgentsOwnGreetings() {
        OwnerKey eve = Wire.newKey();
        Credentials credentials = new Credentials(eve.publicKey(), TICKET);

        for (int host = 0; host < 300; host++) {
            wire.inject(machine(host), ada, confirm(respond(machine(host)), eve, credentials));
        }

        assertEquals(Greeter.AGREEMENTS.burst(), adasTickets.checks);
        assertTrue(ada.reaches(bob));
    }

    private static Address machine(int number) {
        return new Address(0, Wire.address(0).low() + 1 + number, 1);
    }

    /** Returns Ada's response to a hello from an address. */
    private Greeting.Response respond(Address from) {
        wire.inject(from, ada, new Greeting.Hello(ANY_COOKIE, true).encode());
        Bytes message = wire.open(wire.packets.removeLast());
        return (Greeting.Response)
                Objects.requireNonNull(Greeting.decode(message.at(0), message.part(1, message.length() - 1)));
    }

    private static Bytes confirm(Greeting.Response response, OwnerKey signer, Credentials presented) {
        Bytes transcript = Greeter.transcript(response.initiatorCookie(), response.responderCookie(), presented);
        PairKey key = Objects.requireNonNull(PairKey.derive(
                new KeyAgreement(signer),
                PairKey.Role.INITIATOR,
                response.sender().publicKey(),
                transcript));
        return new Greeting.Confirm(response.initiatorCookie(), response.responderCookie(), key.proof(), presented)
                .encode();
    }
}
