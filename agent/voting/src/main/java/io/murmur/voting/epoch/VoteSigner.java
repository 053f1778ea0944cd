package io.murmur.voting.epoch;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;

/** Signs with one agent's private key. */
public interface VoteSigner {
    Bytes publicKey();

    Bytes sign(Hash subject);
}
