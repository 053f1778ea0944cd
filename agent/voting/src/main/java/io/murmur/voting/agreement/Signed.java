package io.murmur.voting.agreement;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;

/** A signed consensus message. An honest voter signs at most one proposal, prevote and precommit per round. */
public sealed interface Signed permits Proposal, Vote {
    long height();

    int round();

    /** Returns the signer's index in the voter set. */
    int voter();

    /**
     * Returns the hash that the voter signs. It omits the voter's index, so equal votes have the same hash.
     *
     * @param epoch the epoch's hash, which fixes the voters and their weights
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

    /** Returns the signature; {@link Bytes#NONE} before signing. */
    Bytes signature();
}
