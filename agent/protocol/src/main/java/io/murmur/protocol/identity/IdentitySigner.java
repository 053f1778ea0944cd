package io.murmur.protocol.identity;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;

/** Signs with one agent's private key. */
public interface IdentitySigner {
    Bytes publicKey();

    Bytes sign(Hash subject);
}
