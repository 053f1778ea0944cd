package io.murmur.hierarchical.voting.agreement;

import io.murmur.protocol.merkle.Hash;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * What a voter has of one round, or of one block in it. Another voter answers with what it lacks.
 *
 * @param voter the number of the one that asks
 * @param block the block's hash; {@link Hash#ZERO} for the votes for none; null for all votes, whatever they are for
 * @param hasProposal whether the block itself is there
 * @param prevoters voters with a prevote for it that is there
 * @param precommitters voters with a precommit for it that is there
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
