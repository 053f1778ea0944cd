package io.murmur.sidecar.trust.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.testing.Campaign;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.trust.security.MlDsa;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.PostQuantumKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.countersign.Attestation;
import io.murmur.voting.countersign.Countersignature;
import io.murmur.voting.countersign.CountersignatureCheck;
import io.murmur.voting.countersign.Countersignatures;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.QuorumLevel;
import io.murmur.voting.epoch.Standing;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.DecisionProof;
import io.murmur.voting.proof.EpochTrail;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code murmur ca attest} signs, and what {@code murmur verify --post-quantum} accepts, with real keys. */
class PostQuantumCertificateTest {

    private static final int VOTERS = 4;

    @TempDir
    private Path folder = Path.of("");

    private final Hasher hasher = new Hasher();
    private final SignedRecords signed = new SignedRecords(VOTERS);
    private final Authority authority = authority(signed.authorityKey());
    private final Epoch first = epoch(signed, null, VOTERS);
    private final Epoch second = epoch(signed, first, VOTERS);
    private final EpochTrail.Link link = signed.link(first, second);
    private final DecisionProof proof = signed.record(first, List.of(link), new int[] {1, 1, 1, 0}, _ -> true);
    private final List<Hash> fingerprints = IntStream.range(0, VOTERS)
            .mapToObj(voter -> key(voter).fingerprint())
            .toList();
    private final Attestation attestation = authority.attest(first, fingerprints);
    private final List<Countersignature> ofLink = countersign(signed, first, link.certificate(), 0, 1, 2);
    private final List<Countersignature> ofResult = countersign(signed, second, proof.certificate(), 1, 2, 3);
    private final Countersignatures valid = new Countersignatures(attestation, List.of(ofLink, ofResult));

    private static Authority authority(OwnerKey key) {
        return new Authority(key, InstantSource.fixed(Instant.EPOCH), new SecureRandom());
    }

    private static Epoch epoch(SignedRecords of, @Nullable Epoch before, int voters) {
        List<Standing> standings = IntStream.range(0, voters)
                .mapToObj(voter -> new Standing(voter, 1_000, 1_000, 1_000, -1, 0))
                .toList();
        return of.epoch(before, WeightRule.STAKE, QuorumLevel.TWO_THIRDS, standings);
    }

    private VoterKey key(int voter) {
        return VoterKey.of(signed.voter(voter), "v" + voter);
    }

    private List<Countersignature> countersign(SignedRecords by, Epoch epoch, Certificate certificate, int... voters) {
        Hash subject = Countersignature.subject(epoch, certificate.block(), hasher);
        return Arrays.stream(voters)
                .mapToObj(voter -> countersign(voter, by.voter(voter), subject))
                .toList();
    }

    private static Countersignature countersign(int voter, OwnerKey by, Hash subject) {
        PostQuantumKey key = new PostQuantumKey(by);
        return new Countersignature(voter, key.publicKey(), key.sign(subject));
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private CommandRun verify(String certificate, String... options) throws IOException {
        Stream<String> words = Stream.of(
                "verify", write("certificate", certificate), "--authority=" + write("keys", authority.publicKeys()));
        return CommandRun.of(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }

    private String file(Countersignatures countersignatures) {
        return SwarmFile.CERTIFICATE.text(proof) + SwarmFile.COUNTERSIGNATURES.text(countersignatures);
    }

    private void assertRejected(String reason, Attestation attested, List<List<Countersignature>> blocks)
            throws IOException {
        assertFails(1, reason, verify(file(new Countersignatures(attested, blocks)), "--post-quantum", "--json"));
    }

    private static void assertFails(int code, String message, CommandRun result) {
        assertEquals(code, result.code(), result::toString);
        assertTrue((result.out() + result.err()).contains(message), result::toString);
    }

    @Test
    void theVerdictStatesWhichSignaturesWereChecked() throws IOException {
        String classical = SwarmFile.CERTIFICATE.text(proof);
        assertTrue(verify(file(valid), "--post-quantum").assertSuccess().contains("security  post-quantum"));
        assertTrue(verify(file(valid)).assertSuccess().contains("checked only with --post-quantum"));
        assertTrue(verify(classical).assertSuccess().contains("classical only"));
        assertFails(1, "classical only", verify(classical, "--post-quantum"));
        assertFails(1, "truncated", verify(file(valid).substring(0, 20_000)));
        String oneKey = write("authority.pub", SwarmFile.AUTHORITY.text(signed.authority()));
        String certificate = write("both", file(valid));
        CommandRun.succeed("verify", certificate, "--authority=" + oneKey);
        assertFails(
                2,
                "no post-quantum key",
                CommandRun.of("verify", certificate, "--authority=" + oneKey, "--post-quantum"));
    }

    @Test
    void everyBlockNeedsItsOwnQuorum() throws IOException {
        assertRejected("no_post_quantum_quorum", attestation, List.of(ofResult));
        assertRejected("no_post_quantum_quorum", attestation, List.of(ofLink.subList(0, 2), ofResult));
        assertRejected("no_post_quantum_quorum", attestation, List.of(ofLink, ofResult.subList(0, 2)));
        assertRejected("forged_countersignature", attestation, List.of(ofLink, ofLink));
        assertRejected("unreadable", attestation, List.of(ofLink, Collections.nCopies(3, ofResult.getFirst())));
    }

    /** The forger can sign with every Ed25519 key, but has only its own post-quantum key. */
    @Test
    void breakingEd25519ForgesNothing() throws IOException {
        OwnerKey forger = OwnerKey.of(HexFormat.of().parseHex("ab".repeat(32)), hasher);
        List<List<Countersignature>> blocks = Stream.of(
                        Countersignature.subject(first, link.certificate().block(), hasher),
                        Countersignature.subject(second, proof.certificate().block(), hasher))
                .map(subject -> IntStream.range(0, 3)
                        .mapToObj(voter -> countersign(voter, forger, subject))
                        .toList())
                .toList();
        List<Hash> own =
                Collections.nCopies(VOTERS, VoterKey.of(forger, "forger").fingerprint());
        assertRejected("forged_countersignature", attestation, blocks);
        assertRejected(
                "not_attested",
                Attestation.of(first, 0, own, new PostQuantumKey(forger), signed.authorityKey(), hasher),
                blocks);
        assertRejected("not_attested", authority.attest(second, fingerprints), valid.blocks());
    }

    @Test
    @Tag("thorough")
    void aChangedByteIsRefused() {
        assertRefusesChanges(101);
    }

    @Tag("campaign")
    @Test
    void everyChangedByteIsRefused() {
        assertRefusesChanges(Math.ceilDiv(100, Campaign.runs(100)));
    }

    /** Within keys and signatures, changes one byte in {@code stride}. */
    private void assertRefusesChanges(int stride) {
        CountersignatureCheck check = new CountersignatureCheck(new VoteSignatures(), MlDsa::verify, hasher);
        Bytes postQuantum = new PostQuantumKey(signed.authorityKey()).publicKey();
        byte[] bytes = valid.encode().toArray();
        int firstBlock = 3 + attestation.encode().length();
        for (int at = 0; at < bytes.length; at++) {
            if (at % stride == 0 || at < 50 || Math.abs(at - firstBlock) < 8) {
                byte[] changed = bytes.clone();
                changed[at] ^= (byte) (1 << (at % 8));
                Countersignatures read = Countersignatures.read(Bytes.of(changed));
                assertTrue(
                        read == null || check.verify(proof, read, signed.authority(), postQuantum) != null,
                        "byte " + at);
            }
        }
    }

    private CommandRun attest(VoterKey... keys) throws IOException {
        Path secret = folder.resolve("authority.key");
        if (Files.notExists(secret)) {
            SwarmFile.AUTHORITY_KEY.createPrivate(secret, signed.authorityKey());
        }
        List<String> words = new ArrayList<>(List.of("ca", "attest", "--key=" + secret));
        words.add(write("founding.epoch", SwarmFile.FOUNDING.text(authority.sign(first))));
        for (VoterKey key : keys) {
            words.add(write(words.size() + ".pqkey", SwarmFile.VOTER_KEY.text(key)));
        }
        return CommandRun.of(words.toArray(String[]::new));
    }

    @Test
    void theAuthorityAttestsOnlyAQuorumOfSelfSignedKeys() throws IOException {
        Path file = folder.resolve("founding.attestation");
        VoterKey swapped = new VoterKey(
                key(2).key(), "v2", key(3).postQuantumKey(), key(2).signature(), key(3).postQuantumSignature());
        assertFails(1, "is forged", attest(key(0), key(1), swapped));
        assertFails(1, "a certificate needs 3", attest(key(0), key(1), key(1)));
        assertFalse(Files.exists(file));
        assertTrue(attest(key(3), key(0), key(1)).assertSuccess().contains("no key"));
        assertEquals(
                List.of(fingerprints.get(0), fingerprints.get(1), Hash.ZERO, fingerprints.get(3)),
                SwarmFile.ATTESTATION.read(file).fingerprints());
        assertEquals(authority.publicKeys(), Files.readString(folder.resolve("authority-pq.pub")));
        write("authority-pq.pub", authority(signed.voter(0)).publicKeys());
        assertFails(1, "another authority", attest(key(0), key(1), key(2)));
    }

    /** The fixture also pins the derivation of keys, which must never change. */
    @Test
    void theReleasedFormatsAreStillWrittenAndRead() throws IOException {
        SignedRecords sole = new SignedRecords(1);
        Epoch epoch = epoch(sole, null, 1);
        DecisionProof decided = sole.record(epoch, List.of(), new int[] {1}, _ -> true);
        VoterKey key = VoterKey.of(sole.voter(0), "ada");
        Countersignatures countersignatures = new Countersignatures(
                authority.attest(epoch, List.of(key.fingerprint())),
                List.of(countersign(sole, epoch, decided.certificate(), 0)));
        try (InputStream in = getClass().getResourceAsStream("/post-quantum-1.txt")) {
            assertNotNull(in);
            String released = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(key, SwarmFile.VOTER_KEY.parse(released));
            assertEquals(countersignatures, SwarmFile.COUNTERSIGNATURES.parse(released));
            assertTrue(released.startsWith(authority.publicKeys()));
            String file = write("released", released);
            CommandRun.succeed("verify", file, "--authority=" + file, "--post-quantum");
        }
    }
}
