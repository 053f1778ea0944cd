package io.murmur.protocol.identity;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;

/** Verifies signatures. The host provides the implementation. */
@FunctionalInterface
public interface SignatureCheck {
    /** The length of an Ed25519 public key. */
    int PUBLIC_KEY_BYTES = 32;

    /** The length of an Ed25519 signature. */
    int SIGNATURE_BYTES = 64;

    /** Returns whether the signature of a hash is valid for a public key. */
    boolean verify(Bytes publicKey, Hash subject, Bytes signature);
}
