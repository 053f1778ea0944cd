package io.murmur.sidecar.feature.enrol;

import static io.murmur.sidecar.feature.enrol.TestIssuer.newKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.testing.Campaign;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.SealedBox;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an issuer gives to a sender without the swarm's key, and what that sender believes. */
class KeyDeliveryTest {
    private final TestIssuer.World world = new TestIssuer.World();
    private final OwnerKey agent = newKey();
    private final SealedBox box = new SealedBox();
    private final JoinSeal seal = new JoinSeal(box.publicKey(), agent.publicKey());
    private final Path folder;
    private final TestIssuer issuer;

    KeyDeliveryTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.issuer = new TestIssuer(world, folder);
    }

    private Bytes request(JoinToken token) {
        return JoinRequest.of(box.publicKey(), world.clock.millis(), agent, "ada", token)
                .encode();
    }

    private Bytes request(Credential credential) {
        return JoinRequest.of(box.publicKey(), world.clock.millis(), agent, "ada", credential)
                .encode();
    }

    private @Nullable JoinResponse open(@Nullable Bytes datagram) {
        return datagram == null ? null : seal.open(datagram, box, world.trust.authority()::equals);
    }

    private Grant granted(Bytes request) {
        return assertInstanceOf(JoinResponse.Granted.class, open(issuer.deliver(request)))
                .grant();
    }

    private Denial denied(Bytes request) {
        return assertInstanceOf(JoinResponse.Denied.class, open(issuer.deliver(request)))
                .denial();
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(file -> file + " " + file.toFile().length())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void everyStrangerGetsTheSameTenBytesAndLeavesNoTrace() throws IOException {
        TestIssuer foreign = new TestIssuer(new TestIssuer.World(), folder);
        JoinToken valid = issuer.inviteWithKeys(1);
        JoinToken keyless = issuer.invite(1);
        Bytes authority = world.trust.authority();
        List<Bytes> requests = List.of(
                request(foreign.inviteWithKeys(1)),
                request(JoinToken.of(newKey(), authority, 0, valid.seeds())),
                request(JoinToken.of(keyless.key(), authority, 0, valid.seeds())),
                request(JoinToken.of(valid.key(), newKey().publicKey(), 0, valid.seeds())),
                request(TestIssuer.granted(foreign.enrol(agent, foreign.invite(1)))),
                request(TestIssuer.granted(issuer.enrol(newKey(), issuer.invite(1)))));
        List<String> before = files();
        Bytes unknown = new RecordWriter()
                .u8(0x45)
                .u8(2)
                .bytes(box.publicKey().part(0, 8))
                .toBytes();
        for (Bytes request : requests) {
            assertEquals(unknown, issuer.deliver(request));
        }
        assertEquals(before, files());
        assertEquals(requests.size(), issuer.refusals.size());

        world.advanceDays(365);
        assertNull(issuer.deliver(requests.getFirst()), "an agent that is no issuer is silent");
    }

    @Test
    void aPassportYieldsKeysOnlyWhileItMayReturnAndIsNotRevoked() throws IOException {
        Credential credential = granted(request(issuer.inviteWithKeys(1))).credential();
        world.advanceDays(99);
        assertEquals(Denial.EXPIRED_PASSPORT, denied(request(credential)));
        world.returnWithin = Duration.ofDays(100);
        issuer.restart();
        assertEquals(world.keys.encoded(), granted(request(credential)).keys());
        world.revoked.add(agent.publicKey());
        assertEquals(Denial.REVOKED, denied(request(credential)));
        world.revoked.clear();
        world.advanceDays(1);
        assertEquals(Denial.EXPIRED_PASSPORT, denied(request(credential)));
    }

    @Test
    void onlyAnIssuerOfTheTokensAuthorityIsBelieved() throws IOException {
        JoinResponse genuine = Objects.requireNonNull(open(issuer.deliver(request(issuer.inviteWithKeys(1)))));
        assertEquals(genuine, open(seal.seal(genuine, issuer.key)));
        assertNull(open(seal.seal(genuine, newKey())), "a copied passport, with the signature of another");

        TestIssuer.World other = new TestIssuer.World();
        TestIssuer foreign = new TestIssuer(other, folder);
        assertNull(open(foreign.deliver(request(foreign.inviteWithKeys(1)))));
        JoinResponse claim = new JoinResponse.Denied(
                Denial.EXPIRED_TOKEN, 0, world.trust.authority(), Objects.requireNonNull(foreign.issuer.delegation()));
        assertNull(open(seal.seal(claim, foreign.key)));
    }

    @Test
    void aKeyOfLowOrderGetsNoResponse() throws IOException {
        assertNull(issuer.deliver(
                JoinRequest.of(Bytes.of(new byte[32]), world.clock.millis(), agent, "ada", issuer.inviteWithKeys(1))
                        .encode()));
    }

    @Test
    void theLongestGrantFitsItsRequest() throws IOException {
        issuer.delegate("p".repeat(Passport.PRINCIPAL_BYTES_MAX), 365);
        world.swarmId = "s".repeat(255);
        issuer.listed = Collections.nCopies(9, new Address(1, 1, 1));
        issuer.keys = Keyring.of(
                "swarm",
                Stream.generate(() -> Keyring.generate(new SecureRandom()))
                        .limit(4)
                        .toList());
        String name = "n".repeat(Member.NAME_BYTES_MAX);
        Credential longest = Credential.issue(
                issuer.key,
                Objects.requireNonNull(issuer.issuer.delegation()),
                agent.publicKey(),
                name,
                Stream.generate(() -> newKey().publicKey()).limit(9).toList(),
                world.clock.millis());
        Grant grant = granted(JoinRequest.of(box.publicKey(), world.clock.millis(), agent, name, longest)
                .encode());
        assertEquals(issuer.keys.encoded(), grant.keys());
    }

    @Test
    void changedAndRandomMessagesAreRefused() throws IOException {
        refuse(3_000, new Random(1));
    }

    @Tag("campaign")
    @Timeout(1_800)
    @Test
    void aMillionChangedAndRandomMessagesAreRefusedInBoundedMemory() throws IOException {
        Random random = new Random(2);
        refuse(3_000, random);
        long before = usedHeap();
        int messages = Campaign.runs(1_000_000);
        refuse(messages, random);
        long growth = usedHeap() - before;
        System.out.println(messages + " messages refused; the heap grew by " + growth / 1_024 + " KiB");
        assertTrue(growth < 4 << 20, growth + " bytes");
    }

    private static long usedHeap() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /** Covers both kinds of request with a token and with a passport, and the signed responses. */
    private void refuse(int messages, Random random) throws IOException {
        JoinToken token = issuer.inviteWithKeys(1);
        JoinToken once = issuer.inviteWithKeys(1);
        Bytes grant = Objects.requireNonNull(issuer.deliver(request(once)));
        Credential credential = granted(request(once)).credential();
        assertNotNull(issuer.tokens.delete(once.id(), world.clock.millis()));
        Bytes authority = world.trust.authority();
        List<Bytes> valid = List.of(
                request(token),
                request(credential),
                EnrolmentRequest.of(7, authority, agent, "ada", token).encode(),
                EnrolmentRequest.of(7, authority, agent, "ada", credential).encode(),
                grant,
                Objects.requireNonNull(issuer.deliver(request(once))));
        List<String> before = files();
        for (int sent = 0; sent < messages; sent++) {
            int kind = sent % valid.size();
            Bytes changed = change(valid.get(kind), random);
            issuer.refusals.clear();
            if (kind < 2) {
                Bytes response = issuer.deliver(changed);
                assertTrue(response == null || response.length() == 10, "message " + sent);
            } else if (kind < 4) {
                assertFalse(
                        issuer.issuer.respond(TestIssuer.SOURCE, changed) instanceof EnrolmentResponse.Granted,
                        "message " + sent);
            } else {
                JoinResponse response = open(changed);
                assertTrue(response == null || response instanceof JoinResponse.Unknown, "message " + sent);
            }
            assertEquals(kind < 4 ? 1 : 0, issuer.refusals.size(), "message " + sent);
        }
        assertEquals(before, files());
    }

    private static Bytes change(Bytes message, Random random) {
        byte[] bytes = message.toArray();
        int content = bytes.length;
        while (bytes[content - 1] == 0) {
            content--;
        }
        int at = random.nextInt(content);
        switch (random.nextInt(6)) {
            case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
            case 1 -> bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            case 2 -> bytes = Arrays.copyOf(bytes, random.nextInt(2_048));
            case 3 -> System.arraycopy(bytes, at + 1, bytes, at, bytes.length - at - 1);
            case 4 -> Arrays.fill(bytes, at, Math.min(bytes.length, at + 64), (byte) -random.nextInt(2));
            default -> {
                random.nextBytes(bytes);
                System.arraycopy(message.toArray(), 0, bytes, 0, random.nextInt(12));
            }
        }
        return Bytes.of(bytes).equals(message) ? change(message, random) : Bytes.of(bytes);
    }
}
