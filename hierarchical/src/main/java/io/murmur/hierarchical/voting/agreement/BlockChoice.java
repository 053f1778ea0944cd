package io.murmur.hierarchical.voting.agreement;

import io.murmur.protocol.merkle.Hash;

/**
 * What a voter votes for: a block, or none.
 *
 * @param block the block's hash; {@link Hash#ZERO} for none
 * @param validRound in a prevote the valid round of the proposal, which proves later whether a lock was forgotten; else -1
 */
public record BlockChoice(Hash block, int validRound) {
    /** No block. */
    public static final BlockChoice NIL = new BlockChoice(Hash.ZERO, -1);

    /** Returns whether this is for no block. */
    public boolean isNil() {
        return block.isZero();
    }
}
