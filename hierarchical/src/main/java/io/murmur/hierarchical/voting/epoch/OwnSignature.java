package io.murmur.hierarchical.voting.epoch;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;

/** Signs in the name of one agent. */
public interface OwnSignature {
    /** Returns the agent's public key. */
    Bytes publicKey();

    /** Returns the agent's signature. */
    Bytes sign(Hash subject);
}
