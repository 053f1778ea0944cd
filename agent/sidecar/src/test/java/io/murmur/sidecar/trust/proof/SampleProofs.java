package io.murmur.sidecar.trust.proof;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.security.BatchSigner;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Proofs from fixed keys. Each signer has a different root, and the first has its passport from the authority itself. */
final class SampleProofs {
    static final long MILLIS = 1_800_000_000_000L;
    static final long DAY = 86_400_000;
    static final String SWARM = "orchard";
    static final OwnerKey AUTHORITY = key(100);
    static final Origin ORIGIN = new Origin((MILLIS - DAY) << 16, key(0).id(), Scope.SWARM);

    private static final List<String> NAMES = List.of("ada", "ben", "cléo");

    private SampleProofs() {}

    static OwnerKey key(int number) {
        byte[] secret = new byte[OwnerKey.SECRET_BYTES];
        Arrays.fill(secret, (byte) number);
        return OwnerKey.of(secret, new Hasher());
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static Entry put(String key, String value) {
        return Entry.put(ORIGIN, bytes(key), bytes(value), new Hasher());
    }

    static Entry sealed(Entry entry) {
        return entry.sealed(key(0).seal(entry.contentHash()));
    }

    /** Returns the entry with the longest kind of seal. */
    static Entry sealedInBatch(Entry entry) {
        BatchSigner signer = new BatchSigner(key(0));
        for (int i = 0; i < 10; i++) {
            var _ = signer.sealLater(put("k" + i, "").contentHash());
        }
        return entry.sealed(signer.sealLater(entry.contentHash()).bytes());
    }

    static KeyClaim claim(Entry entry) {
        return new KeyClaim(SWARM, Bytes.of(entry.keyBytes()), false, entry);
    }

    static KeyClaim absence(String key) {
        return new KeyClaim(SWARM, Bytes.utf8(key), false, null);
    }

    /** Returns a passport that is valid for a day from {@link #MILLIS}. */
    static Bytes passport(OwnerKey authority, int signer) {
        Bytes key = key(signer).publicKey();
        if (signer == 0) {
            Passport unsigned = new Passport(key, 1, NAMES.get(0), "ops", 1, MILLIS - DAY, MILLIS + DAY, Bytes.NONE);
            return unsigned.signed(authority.sign(unsigned.subject(new Hasher())))
                    .encode();
        }
        Delegation delegation = new Authority(
                        authority, InstantSource.fixed(Instant.ofEpochMilli(MILLIS)), new SecureRandom())
                .delegate(key(0).publicKey(), "ops", Duration.ofDays(30), Duration.ofDays(1));
        return Credential.issue(key(0), delegation, key, NAMES.get(signer), List.of(), MILLIS)
                .encode();
    }

    static State state(KeyClaim claim, int others) {
        Hasher hasher = new Hasher();
        return State.of(Stream.concat(
                        Stream.ofNullable(claim.entry()),
                        IntStream.range(0, others)
                                .mapToObj(i -> Entry.put(ORIGIN, bytes("k" + i), new byte[0], hasher)))
                .toList());
    }

    static Statement statement(KeyClaim claim, int signer, Bytes passport, long millis) {
        return Statement.sign(claim, state(claim, 3 * signer), key(signer), passport, millis);
    }

    static Statement statement(KeyClaim claim, int signer) {
        return statement(claim, signer, passport(AUTHORITY, signer), MILLIS);
    }

    /** Returns a proof by two honest signers and a third statement. */
    static SignedProof proof(KeyClaim claim, Statement third) {
        return new SignedProof(claim, List.of(statement(claim, 0), statement(claim, 1), third));
    }

    static SignedProof proof(KeyClaim claim) {
        return proof(claim, statement(claim, 2));
    }

    /** Requires passports, and signatures from the last hour. */
    static ProofPolicy policy(int signers) {
        return new ProofPolicy(
                List.of(AUTHORITY.publicKey()), List.of(), null, signers, Duration.ofHours(1), null, List.of());
    }
}
