package io.murmur.voting.proof;

import io.murmur.protocol.merkle.Hash;
import java.util.BitSet;

/**
 * A request for the ballots of a question that the requester lacks.
 *
 * @param voters the voters whose ballots it already has
 */
public record MissingBallots(int epoch, Hash question, BitSet voters) {}
