package io.murmur.voting.chain;

/**
 * A position between two blocks, by height and by time.
 *
 * @param height the height of the first block after the position
 * @param millis an upper bound for the time of all earlier blocks
 */
public record ChainPosition(long height, long millis) {

    /** Before the first block. */
    static final ChainPosition START = new ChainPosition(0, 0);
}
