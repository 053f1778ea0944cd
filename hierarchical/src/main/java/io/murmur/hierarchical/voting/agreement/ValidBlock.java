package io.murmur.hierarchical.voting.agreement;

import java.util.List;

/**
 * A block that a quorum prevoted, so that no other one can have been decided in that round.
 *
 * @param proposal one that brought the block
 * @param prevotes of the quorum. A voter keeps them, since it may be the last that can show them
 */
public record ValidBlock(Proposal proposal, List<Vote> prevotes) {
    /** Returns the round of the prevotes. */
    public int round() {
        return prevotes.getFirst().round();
    }

    /** Returns the block itself. */
    public Block block() {
        return proposal.block();
    }
}
