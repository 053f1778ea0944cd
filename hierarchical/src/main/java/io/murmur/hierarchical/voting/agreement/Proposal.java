package io.murmur.hierarchical.voting.agreement;

import io.murmur.protocol.wire.Bytes;

/**
 * The block that the proposer of a round wants to be decided.
 *
 * @param validRound the last round in which the proposer saw a quorum of prevotes for the block; -1 for a new block
 */
public record Proposal(long height, int round, int voter, int validRound, Block block, Bytes signature)
        implements Signed {
    /** Returns what a voter votes for that accepts the proposal. */
    public BlockChoice choice() {
        return new BlockChoice(block.hash(), validRound);
    }

    /** Returns this proposal with its signature. */
    public Proposal signed(Bytes by) {
        return new Proposal(height, round, voter, validRound, block, by);
    }
}
