package io.murmur.hierarchical.voting.epoch;

import io.murmur.protocol.wire.Bytes;

/**
 * One voter of an epoch.
 *
 * @param key its public key
 * @param weight how much its vote counts
 * @param standing what the weight follows from
 */
public record EpochVoter(Bytes key, int weight, Standing standing) {
    /** The length of a public key, in bytes. */
    public static final int KEY_BYTES = 32;
}
