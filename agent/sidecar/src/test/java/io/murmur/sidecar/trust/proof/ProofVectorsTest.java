package io.murmur.sidecar.trust.proof;

import static io.murmur.sidecar.trust.proof.SampleProofs.AUTHORITY;
import static io.murmur.sidecar.trust.proof.SampleProofs.DAY;
import static io.murmur.sidecar.trust.proof.SampleProofs.MILLIS;
import static io.murmur.sidecar.trust.proof.SampleProofs.ORIGIN;
import static io.murmur.sidecar.trust.proof.SampleProofs.SWARM;
import static io.murmur.sidecar.trust.proof.SampleProofs.absence;
import static io.murmur.sidecar.trust.proof.SampleProofs.bytes;
import static io.murmur.sidecar.trust.proof.SampleProofs.claim;
import static io.murmur.sidecar.trust.proof.SampleProofs.key;
import static io.murmur.sidecar.trust.proof.SampleProofs.passport;
import static io.murmur.sidecar.trust.proof.SampleProofs.policy;
import static io.murmur.sidecar.trust.proof.SampleProofs.proof;
import static io.murmur.sidecar.trust.proof.SampleProofs.put;
import static io.murmur.sidecar.trust.proof.SampleProofs.sealed;
import static io.murmur.sidecar.trust.proof.SampleProofs.sealedInBatch;
import static io.murmur.sidecar.trust.proof.SampleProofs.statement;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.manual.Page;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.proof.ProofReport;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.RevocationList;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** States which proofs verify, and keeps them as the vectors that the Python package runs too. */
class ProofVectorsTest {
    private static final Path FILE =
            Page.root().resolve("agent/sidecar/src/test/resources/io/murmur/sidecar/trust/proof/vectors.json");
    private static final KeyClaim BALANCE = claim(sealed(put("balance", "100")));
    private static final KeyClaim FALSE = claim(sealed(put("balance", "999999")));

    private final List<String> vectors = new ArrayList<>();

    record Vector(
            String name,
            @Nullable String authority,
            @Nullable String revocations,
            @Nullable List<String> identities,
            @Nullable String root,
            int signers,
            @Nullable Long maxAgeMillis,
            @Nullable String swarm,
            long nowMillis,
            @Nullable ProofReport report,
            String file) {}

    @Test
    void verifiersAgreeOnTheseFiles() throws Exception {
        entries();
        falseEntries();
        falseSigners();
        policies();
        damagedFiles();
        revocations();
        retirements();
        String text = "[\n" + String.join(",\n", vectors) + "\n]\n";
        if (!Files.exists(FILE)) {
            Files.writeString(FILE, text);
        }
        assertEquals(
                Files.readString(FILE), text, "saved proofs must keep verifying; to add a vector, delete the file");
    }

    private void entries() {
        Hasher hasher = new Hasher();
        expect("a value", proof(BALANCE), "present 100, 3 signers");
        expect("a shared seal", proof(claim(sealedInBatch(put("größe", "zwölf")))), "present zwölf, 3 signers");
        expect("no seal", proof(claim(put("balance", "1"))), "present 1, 3 signers");
        expect("no entry", proof(absence("balance")), "absent , 3 signers");
        expect(
                "a tombstone",
                proof(claim(sealed(Entry.tombstone(ORIGIN, bytes("balance"), hasher)))),
                "deleted , 3 signers");
        expect("an expired value", proof(expired()), "expired 100, 3 signers");
        Hash large = hasher.value(new byte[20_000], 0, 20_000);
        expect(
                "a large value",
                proof(claim(sealed(Entry.reference(ORIGIN, bytes("model"), large, 20_000, hasher)))),
                "present -> " + large.hex());
        expect(
                "an owned key with a binary value",
                proof(claim(sealed(ownedBy(0, 1)))),
                "present base64:/w==, 3 signers");
    }

    private static Entry ownedBy(int... writers) {
        OwnedName name = OwnedName.of(
                IntStream.of(writers).mapToObj(i -> key(i).writer()).toList(), bytes("balance"));
        return Entry.put(ORIGIN, name.key(), new byte[] {-1}, new Hasher());
    }

    private static KeyClaim expired() {
        return new KeyClaim(SWARM, BALANCE.key(), true, BALANCE.entry());
    }

    private void falseEntries() {
        List<Statement> honest = proof(BALANCE).statements();
        expect("a changed value", new SignedProof(FALSE, honest), "does not hold");
        expect("a hidden value", new SignedProof(absence("balance"), honest), "does not hold");
        expect("a removed seal", new SignedProof(claim(put("balance", "100")), honest), "signature is invalid");
        expect("a hidden expiry", new SignedProof(BALANCE, proof(expired()).statements()), "signature is invalid");
        expect("an expired absence", proof(new KeyClaim(SWARM, BALANCE.key(), true, null)), "malformed");
        Entry forged = put("balance", "999999");
        expect(
                "all signers forge the owner",
                proof(claim(forged.sealed(key(1).seal(forged.contentHash())))),
                "its owner signed");
    }

    private void falseSigners() {
        Bytes passport = passport(AUTHORITY, 2);
        expect("a signer lies", proof(BALANCE, statement(FALSE, 2)), "does not hold");
        expect(
                "a signer repeats",
                proof(BALANCE, statement(BALANCE, 1, passport(AUTHORITY, 1), MILLIS + 1)),
                "repeats");
        expect(
                "a signer of another swarm",
                proof(BALANCE, statement(new KeyClaim("other", BALANCE.key(), false, BALANCE.entry()), 2)),
                "signature is invalid");
        SignedProof foreign = proof(BALANCE, statement(BALANCE, 2, passport(key(101), 2), MILLIS));
        expect("a signer of another authority", foreign, "2 of 3");
        expect("two suffice beside a foreign signer", foreign.text(), policy(2), "present 100, 2 signers");
        expect("a borrowed passport", proof(BALANCE, statement(BALANCE, 2, passport(AUTHORITY, 1), MILLIS)), "2 of 3");
        expect(
                "a malformed passport",
                proof(BALANCE, statement(BALANCE, 2, passport.part(0, 50), MILLIS))
                        .text(),
                policy(2),
                "malformed");
        expect("no passport", proof(BALANCE, statement(BALANCE, 2, Bytes.NONE, MILLIS)), "2 of 3");
        expect("a time in the future", proof(BALANCE, statement(BALANCE, 2, passport, MILLIS + 61_001)), "ahead");
        expect("an old signature", proof(BALANCE, statement(BALANCE, 2, passport, MILLIS - 3_599_001)), "too long ago");
        ProofPolicy anyAge = new ProofPolicy(policy(3).authorities(), List.of(), null, 3, null, null, List.of());
        expect(
                "an expired passport",
                proof(BALANCE, statement(BALANCE, 2, passport, MILLIS + DAY)).text(),
                anyAge,
                "signed after its passport had expired");
    }

    private void policies() {
        String file = proof(BALANCE).text();
        List<Writer> two = List.of(key(1).writer(), key(9).writer());
        expect("too few signers", file, policy(4), "3 of 4");
        expect(
                "a trusted identity",
                file,
                new ProofPolicy(List.of(), two, null, 1, null, SWARM, List.of()),
                "present 100, 1 signers");
        expect(
                "an authority and identities",
                file,
                new ProofPolicy(policy(2).authorities(), two, null, 2, null, null, List.of()),
                "1 of 2");
        expect(
                "an unexpected swarm",
                file,
                new ProofPolicy(List.of(), two, null, 1, null, "other", List.of()),
                "another swarm");
        ProofPolicy root =
                new ProofPolicy(List.of(), List.of(), statement(BALANCE, 1).root(), 1, null, null, List.of());
        expect("a trusted root", file, root, "present 100, 0 signers");
        expect("a root does not cover expiry", proof(expired()).text(), root, "present 100, 0 signers");
        expect("another root", proof(FALSE).text(), root, "another root");
    }

    private void damagedFiles() {
        SignedProof proof = new SignedProof(BALANCE, List.of(statement(BALANCE, 0)));
        String file = proof.text();
        expect("quoted in a mail", file.replace("\n", "\r\n> "), policy(1), "present 100, 1 signers");
        expect("truncated", file.substring(0, 300), policy(1), "is truncated");
        expect("twice", file + file, policy(1), "more than one");
        expect(
                "another kind of file",
                SwarmFile.AUTHORITY.text(AUTHORITY.publicKey()),
                policy(1),
                "not a murmur proof");
        expect(
                "a further byte",
                SwarmFile.PROOF.text(
                        new RecordWriter().bytes(proof.encode()).u8(0).toBytes()),
                policy(1),
                "malformed");
        expect("no signers", new SignedProof(BALANCE, List.of()), "malformed");
    }

    /** The first signer has its passport from the authority, and has issued those of the others. */
    private void revocations() {
        String file = proof(BALANCE).text();
        expect("no revocations", file, given(3, revoking()), "3 signers");
        expect("a revoked stranger", file, given(3, revoking(revocation(9, MILLIS))), "3 signers");
        expect("a signer that was revoked later", file, given(3, revoking(revocation(2, MILLIS + DAY))), "is revoked");
        expect("two suffice beside a revoked signer", file, given(2, revoking(revocation(2, MILLIS))), "2 signers");
        expect("a passport that is dated after its revocation", file, given(3, revoking(revocation(2, 0))), "2 of 3");
        RevocationList partial =
                new RevocationList(MILLIS - DAY, true, List.of(AUTHORITY.publicKey()), Map.of(), List.of(), Set.of());
        expect("a partial list", file, given(3, partial), "3 signers");
        expect("one of two lists", file, given(3, revoking(), revoking(revocation(1, MILLIS))), "2 of 3");
        Passport first = Objects.requireNonNull(Passport.read(passport(AUTHORITY, 0)));
        expect("a revoked issuer", file, given(1, revoking(authorityAt(MILLIS).revoke(first))), "0 of 1");
        expect("the authority has admitted an agent again", file, given(1, revoking(revocation(0, 0))), "1 signers");
        expect(
                "a passport that another issuer renewed",
                renewed(),
                given(3, revoking(revocation(7, 0))),
                "revoked issuer");
    }

    private void retirements() {
        String file = proof(BALANCE).text();
        expect("a retired issuer's agents", file, given(2, retiring(0, 1, 2)), "2 signers");
        expect("a retired issuer", file, given(3, retiring(0, 1, 2)), "is a retired issuer");
        expect("an enrolment after a retirement", file, given(2, retiring(0, 1)), "no enrolment");
        expect("a renewal after a retirement", renewed(), given(3, retiring(7)), "no enrolment");
        expect("a renewal of an earlier enrolment", renewed(), given(3, retiring(7, 2)), "3 signers");
    }

    /** Returns a proof whose third signer had its first passport from agent 7. */
    private static String renewed() {
        Bytes passport = Credential.issue(
                        key(0), delegation(0), key(2).publicKey(), "cleo", List.of(key(7).publicKey()), MILLIS)
                .encode();
        return proof(BALANCE, statement(BALANCE, 2, passport, MILLIS)).text();
    }

    private static Authority authorityAt(long millis) {
        return new Authority(AUTHORITY, InstantSource.fixed(Instant.ofEpochMilli(millis)), new SecureRandom());
    }

    private static Delegation delegation(int issuer) {
        return authorityAt(MILLIS).delegate(key(issuer).publicKey(), "ops", Duration.ofDays(30), Duration.ofDays(1));
    }

    private static Revocation revocation(int agent, long millis) {
        return authorityAt(millis).revoke(key(agent).id(), Duration.ofDays(1));
    }

    private static RevocationList revoking(Revocation... revocations) {
        Map<Long, Revocation> byId =
                Stream.of(revocations).collect(Collectors.toMap(each -> each.id(new Hasher()), each -> each));
        return new RevocationList(MILLIS, false, List.of(AUTHORITY.publicKey()), byId, List.of(), Set.of());
    }

    private static RevocationList retiring(int issuer, int... enrolled) {
        return new RevocationList(
                MILLIS + 1,
                false,
                List.of(AUTHORITY.publicKey()),
                Map.of(),
                List.of(authorityAt(MILLIS).retire(delegation(issuer), MILLIS + DAY)),
                IntStream.of(enrolled).mapToObj(agent -> key(agent).id()).collect(Collectors.toSet()));
    }

    private static ProofPolicy given(int signers, RevocationList... lists) {
        return new ProofPolicy(List.of(AUTHORITY.publicKey()), List.of(), null, signers, null, null, List.of(lists));
    }

    @Test
    void aListNeedsTheSignaturesOfATrustedAuthority() {
        List<Bytes> trusted = List.of(AUTHORITY.publicKey());
        Revocation real = revocation(1, MILLIS);
        assertTrue(revoking(real).isFrom(trusted, new VoteSignatures()));
        assertFalse(revoking(revocation(2, MILLIS).signed(real.signature())).isFrom(trusted, new VoteSignatures()));
        assertFalse(revoking().isFrom(List.of(key(101).publicKey()), new VoteSignatures()));
    }

    private void expect(String name, SignedProof proof, String outcome) {
        expect(name, proof.text(), policy(3), outcome);
    }

    private void expect(String name, String file, ProofPolicy policy, String outcome) {
        long nowMillis = MILLIS + 1_000;
        ProofReport report = null;
        String seen;
        try {
            report = ProofReport.of(bytes(file), policy, nowMillis, new VoteSignatures());
            seen = report.verdict() + " "
                    + (report.content() == null ? "" : report.content().content()) + ", "
                    + report.signers().size() + " signers";
        } catch (NotProvedException e) {
            seen = String.valueOf(e.getMessage());
        }
        assertTrue(seen.contains(outcome), name + ": " + seen);
        vectors.add(Json.text(new Vector(
                name,
                policy.authorities().isEmpty()
                        ? null
                        : SwarmFile.AUTHORITY.text(policy.authorities().getFirst()),
                policy.revocations().isEmpty()
                        ? null
                        : policy.revocations().stream()
                                .map(SwarmFile.REVOCATIONS::text)
                                .collect(Collectors.joining()),
                policy.identities().isEmpty()
                        ? null
                        : policy.identities().stream().map(Writer::hex).toList(),
                policy.root() == null ? null : policy.root().hex(),
                policy.signers(),
                policy.maxAge() == null ? null : policy.maxAge().toMillis(),
                policy.swarm(),
                nowMillis,
                report,
                file)));
    }
}
