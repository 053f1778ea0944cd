package io.murmur.bls;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import supranational.blst.P1;
import supranational.blst.P2;
import supranational.blst.SecretKey;

/** A secret key. Immutable and thread-safe. */
public final class BlsSecretKey {
    public static final int SEED_BYTES_MIN = 32;

    /** Separates this key from every other use of the same seed. */
    private static final String KEY_INFO = "murmur 2026 v1 census key";

    private final SecretKey secret;
    private final BlsPublicKey publicKey;

    private BlsSecretKey(SecretKey secret) {
        this.secret = secret;
        this.publicKey = new BlsPublicKey(new P1(secret).to_affine());
    }

    /**
     * Derives a key with the ciphersuite's KeyGen (HKDF), which reveals nothing about the seed.
     *
     * @throws IllegalArgumentException if the seed is shorter than {@link #SEED_BYTES_MIN}
     */
    public static BlsSecretKey derive(byte[] seed) {
        if (seed.length < SEED_BYTES_MIN) {
            throw new IllegalArgumentException("a seed has " + seed.length + " bytes, expected " + SEED_BYTES_MIN);
        }
        Bls.requireLibrary();
        SecretKey secret = new SecretKey();
        secret.keygen(seed, KEY_INFO);
        return new BlsSecretKey(secret);
    }

    public BlsPublicKey publicKey() {
        return publicKey;
    }

    public Bytes sign(Hash subject) {
        return sign(subject.toArray(), Bls.SIGNATURE_SUITE);
    }

    /** Returns the proof that the holder of the public key also has its secret. */
    public Bytes provePossession() {
        return sign(publicKey.encode().toArray(), Bls.POSSESSION_SUITE);
    }

    private Bytes sign(byte[] message, String suite) {
        return Bytes.of(new P2().hash_to(message, suite).sign_with(secret).compress());
    }
}
