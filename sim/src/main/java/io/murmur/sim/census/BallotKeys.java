package io.murmur.sim.census;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.census.proof.AggregateScheme;

/** The keys of all places of a roll, and their scheme. Thread-safe. */
sealed interface BallotKeys extends AggregateScheme permits IdealKeys, RealKeys {
    Bytes publicKey(int place);

    Bytes sign(int place, Hash subject);

    boolean verify(int[] places, Hash subject, Bytes sum);
}
