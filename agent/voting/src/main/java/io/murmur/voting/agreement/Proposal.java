package io.murmur.voting.agreement;

import io.murmur.protocol.wire.Bytes;

/**
 * The block that a round's proposer puts to the vote.
 *
 * @param validRound the last round in which the proposer saw a quorum of prevotes for the block; -1 for a new block
 */
public record Proposal(long height, int round, int voter, int validRound, Block block, Bytes signature)
        implements Signed {
    /** Returns the value of a prevote for this proposal. */
    public BlockChoice choice() {
        return new BlockChoice(block.hash(), validRound);
    }

    /** Returns a copy with the given signature. */
    public Proposal signed(Bytes by) {
        return new Proposal(height, round, voter, validRound, block, by);
    }
}
