package io.murmur.sidecar.trust.security;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.hpke.HPKE;
import org.jspecify.annotations.Nullable;

/**
 * A fresh key pair for single-shot HPKE (RFC 9180) in base mode, with X25519, HKDF-SHA-256 and AES-256-GCM. A sealed
 * message is the encapsulated key, then the ciphertext. It does not prove its sender. Thread-safe.
 */
public final class SealedBox {
    /** The length of a public key, and of an encapsulated one. */
    public static final int KEY_BYTES = 32;

    /** What sealing adds to a message. */
    public static final int OVERHEAD_BYTES = KEY_BYTES + 16;

    private static final byte[] NO_DATA = {};

    private final AsymmetricCipherKeyPair pair;
    private final Bytes publicKey;

    public SealedBox() {
        this(suite().generatePrivateKey());
    }

    private SealedBox(AsymmetricCipherKeyPair pair) {
        this.pair = pair;
        this.publicKey = Bytes.of(suite().serializePublicKey(pair.getPublic()));
    }

    /** Derives the key pair from at least 32 bytes, by DeriveKeyPair of the RFC. */
    public static SealedBox of(byte[] seed) {
        return new SealedBox(suite().deriveKeyPair(seed));
    }

    /** An instance has the state of its key agreement, so none is shared. */
    private static HPKE suite() {
        return new HPKE(HPKE.mode_base, HPKE.kem_X25519_SHA256, HPKE.kdf_HKDF_SHA256, HPKE.aead_AES_GCM256);
    }

    public Bytes publicKey() {
        return publicKey;
    }

    /** Encrypts a message for the holder of a key. Returns null if the key has a low order. */
    public static @Nullable Bytes seal(Bytes recipient, Bytes info, Bytes message) {
        HPKE suite = suite();
        try {
            byte[][] parts = suite.seal(
                    suite.deserializePublicKey(recipient.toArray()),
                    info.toArray(),
                    NO_DATA,
                    message.toArray(),
                    null,
                    null,
                    null);
            return new RecordWriter()
                    .bytes(Bytes.of(parts[1]))
                    .bytes(Bytes.of(parts[0]))
                    .toBytes();
        } catch (InvalidCipherTextException | IllegalStateException e) {
            return null;
        }
    }

    /** Decrypts a message. Returns null unless it was sealed for this key, with this info. */
    public @Nullable Bytes open(Bytes info, Bytes sealed) {
        if (sealed.length() < OVERHEAD_BYTES) {
            return null;
        }
        try {
            return Bytes.of(suite().open(
                            sealed.part(0, KEY_BYTES).toArray(),
                            pair,
                            info.toArray(),
                            NO_DATA,
                            sealed.part(KEY_BYTES, sealed.length() - KEY_BYTES).toArray(),
                            null,
                            null,
                            null));
        } catch (InvalidCipherTextException | IllegalStateException e) {
            return null;
        }
    }
}
