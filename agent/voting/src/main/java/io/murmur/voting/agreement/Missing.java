package io.murmur.voting.agreement;

import io.murmur.protocol.merkle.Hash;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * A retransmission request. It lists the votes that the requester has for a round, or for one block in it.
 *
 * @param voter the requester's index
 * @param block the block's hash; {@link Hash#ZERO} for nil votes; null for all votes
 * @param hasProposal whether the requester has the block itself
 * @param prevoters the voters whose prevotes it has
 * @param precommitters the voters whose precommits it has
 */
public record Missing(
        long height,
        int round,
        int voter,
        @Nullable Hash block,
        boolean hasProposal,
        BitSet prevoters,
        BitSet precommitters) {
    BitSet voters(Phase phase) {
        return phase == Phase.PREVOTE ? prevoters : precommitters;
    }
}
