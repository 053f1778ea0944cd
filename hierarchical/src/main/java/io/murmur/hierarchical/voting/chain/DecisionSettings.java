package io.murmur.hierarchical.voting.chain;

import io.murmur.hierarchical.voting.agreement.AgreementSettings;
import io.murmur.hierarchical.voting.agreement.Block;

/**
 * How fast an agent decides with others, and how much it remembers. All agents of a swarm need the same {@code blocksKept}.
 *
 * @param agreement how long a voter waits in a round
 * @param askNanos between two questions for lost messages while the voters agree on a block
 * @param lookNanos between two questions for lost ballots while a question is open
 * @param clockMillis how far the time of a block may be from the voter's own clock
 * @param blocksKept how many of the last blocks have their certificates in the state
 * @param closedMax how many ids of closed questions an agent remembers
 */
public record DecisionSettings(
        AgreementSettings agreement, long askNanos, long lookNanos, long clockMillis, int blocksKept, int closedMax) {

    /** For a local network. */
    public static final DecisionSettings LOCAL =
            new DecisionSettings(AgreementSettings.LOCAL, 50_000_000, 1_000_000_000, 10_000, 256, 20_000);

    private static final int BLOCKS_KEPT_MIN = 5;

    /** @throws IllegalArgumentException if an agent would forget results of the blocks that it keeps */
    public DecisionSettings {
        if (blocksKept < BLOCKS_KEPT_MIN || closedMax < blocksKept * Block.RESULTS_MAX) {
            throw new IllegalArgumentException(
                    "expected at least " + BLOCKS_KEPT_MIN + " blocks, and room for all their results");
        }
    }

    /** Returns these settings with other limits on memory, which a simulation reaches sooner. */
    public DecisionSettings withRetention(int blocks, int closed) {
        return new DecisionSettings(agreement, askNanos, lookNanos, clockMillis, blocks, closed);
    }
}
