package io.murmur.hierarchical.voting.agreement;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;

/** What a voter signs while it agrees with others. It signs one of each kind in a round. */
public sealed interface Signed permits Proposal, Vote {
    /** Returns the height that it is about. */
    long height();

    /** Returns the round of that height. */
    int round();

    /** Returns the number of the voter that signs it. */
    int voter();

    /**
     * Returns what the voter signs. It does not hold the voter's number, so that many voters sign the same.
     *
     * @param epoch the hash of the epoch, which fixes the voters and their weights
     */
    default Hash subject(Hash epoch, Hasher hasher) {
        RecordWriter to = new RecordWriter().hash(epoch).u64(height()).u16(round());
        switch (this) {
            case Proposal proposal ->
                to.u8(1).u16(proposal.validRound() + 1).hash(proposal.block().hash());
            case Vote vote ->
                to.u8(vote.phase() == Phase.PREVOTE ? 2 : 3)
                        .u16(vote.choice().validRound() + 1)
                        .hash(vote.choice().block());
        }
        byte[] bytes = to.toArray();
        return hasher.hash(Domain.VOTE, bytes, 0, bytes.length);
    }

    /** Returns the voter's signature; {@link Bytes#NONE} before it signs. */
    Bytes signature();
}
