package io.murmur.voting.epoch;

import io.murmur.protocol.wire.Bytes;

/**
 * One voter of an epoch.
 *
 * @param key its public key
 * @param weight its voting power
 * @param standing the inputs of its weight
 */
public record EpochVoter(Bytes key, int weight, Standing standing) {}
