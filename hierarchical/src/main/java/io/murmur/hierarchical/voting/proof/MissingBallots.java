package io.murmur.hierarchical.voting.proof;

import io.murmur.protocol.merkle.Hash;
import java.util.BitSet;

/**
 * Says which ballots for a question a voter has. Another one answers with those that it lacks.
 *
 * @param voters whose ballots are there
 */
public record MissingBallots(int epoch, Hash question, BitSet voters) {}
