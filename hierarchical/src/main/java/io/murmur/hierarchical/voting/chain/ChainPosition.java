package io.murmur.hierarchical.voting.chain;

/**
 * A position in the chain, by height and by time.
 *
 * @param height of the first block after the position
 * @param millis no block before the position has a later time
 */
public record ChainPosition(long height, long millis) {

    /** Before the first block. */
    static final ChainPosition START = new ChainPosition(0, 0);
}
