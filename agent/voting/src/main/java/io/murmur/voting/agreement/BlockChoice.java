package io.murmur.voting.agreement;

import io.murmur.protocol.merkle.Hash;

/**
 * The value of a prevote or precommit: a block, or nil.
 *
 * @param block the block's hash; {@link Hash#ZERO} for nil
 * @param validRound in a prevote, the proposal's valid round, which exposes a violated lock; otherwise -1
 */
public record BlockChoice(Hash block, int validRound) {
    /** A vote for no block. */
    public static final BlockChoice NIL = new BlockChoice(Hash.ZERO, -1);

    public boolean isNil() {
        return block.isZero();
    }
}
