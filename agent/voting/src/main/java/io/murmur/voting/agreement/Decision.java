package io.murmur.voting.agreement;

import java.util.List;

/**
 * A block that is irrevocably decided.
 *
 * @param proposal any proposal of the block
 * @param precommits a quorum of precommits from one round
 */
public record Decision(Proposal proposal, List<Vote> precommits) {
    public Block block() {
        return proposal.block();
    }
}
