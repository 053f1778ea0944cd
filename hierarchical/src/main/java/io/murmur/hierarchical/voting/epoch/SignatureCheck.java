package io.murmur.hierarchical.voting.epoch;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;

/** Checks signatures. A host lends it to this kernel. */
@FunctionalInterface
public interface SignatureCheck {
    /** The length of an Ed25519 signature. */
    int SIGNATURE_BYTES = 64;
    /** Returns whether the owner of a public key signed this. */
    boolean isBy(Bytes publicKey, Hash subject, Bytes signature);
}
