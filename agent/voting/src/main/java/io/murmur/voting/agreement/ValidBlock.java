package io.murmur.voting.agreement;

import java.util.List;

/**
 * Tendermint's <i>validValue</i>: a block with a quorum of prevotes. No other block can be decided in that round.
 *
 * @param proposal any proposal of the block
 * @param prevotes the quorum. They are persisted, because this voter may be the last one that has them
 */
public record ValidBlock(Proposal proposal, List<Vote> prevotes) {
    /** Returns Tendermint's <i>validRound</i>, the round of the prevotes. */
    public int round() {
        return prevotes.getFirst().round();
    }

    public Block block() {
        return proposal.block();
    }
}
