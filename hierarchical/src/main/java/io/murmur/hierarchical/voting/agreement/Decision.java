package io.murmur.hierarchical.voting.agreement;

import java.util.List;

/**
 * A block that is decided, for ever.
 *
 * @param proposal one that brought the block
 * @param precommits of one round, from voters that make a quorum
 */
public record Decision(Proposal proposal, List<Vote> precommits) {
    /** Returns the decided block. */
    public Block block() {
        return proposal.block();
    }
}
