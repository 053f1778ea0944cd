package io.murmur.sidecar.trust.security;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.countersign.Countersigner;
import org.jspecify.annotations.Nullable;

/**
 * The ML-DSA-87 key pair (FIPS 204) of an agent or an authority. It is derived when it is first used, so an agent that
 * never countersigns loads none of the algorithm. Thread-safe.
 *
 * <p>Its seed is a hash of the identity's secret. Shor's algorithm yields the Ed25519 scalar, which is another hash of
 * that secret, but not the secret itself.
 */
public final class PostQuantumKey implements Countersigner {

    private final OwnerKey identity;
    private @Nullable MlDsa pair;

    public PostQuantumKey(OwnerKey identity) {
        this.identity = identity;
    }

    private synchronized MlDsa pair() {
        if (pair == null) {
            byte[] secret = identity.secret();
            pair = MlDsa.of(new Hasher().hash(Domain.POST_QUANTUM_SEED, secret, 0, secret.length));
        }
        return pair;
    }

    @Override
    public Bytes publicKey() {
        return pair().publicKey();
    }

    @Override
    public Bytes sign(Hash subject) {
        return pair().sign(subject);
    }

    @Override
    public boolean verify(Bytes publicKey, Hash subject, Bytes signature) {
        return MlDsa.verify(publicKey, subject, signature);
    }
}
