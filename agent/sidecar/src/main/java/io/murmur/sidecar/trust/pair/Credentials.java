package io.murmur.sidecar.trust.pair;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.OwnerKey;

/**
 * What an agent presents in a greeting.
 *
 * @param publicKey its Ed25519 key
 * @param credential see {@link Admission#credential}
 */
public record Credentials(Bytes publicKey, Bytes credential) {
    /** Returns the agent's id. */
    public long id() {
        return OwnerKey.idOf(publicKey);
    }
}
