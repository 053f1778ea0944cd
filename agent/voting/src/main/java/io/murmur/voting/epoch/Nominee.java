package io.murmur.voting.epoch;

import io.murmur.protocol.wire.Bytes;

/**
 * An agent that the authority names as a voter.
 *
 * @param key its public key
 * @param votes its stake, as on its passport
 * @param principal the person or team responsible for it
 */
public record Nominee(Bytes key, int votes, String principal) {}
