package io.murmur.voting.chain;

import io.murmur.voting.agreement.AgreementSettings;
import io.murmur.voting.agreement.Block;

/**
 * The timing and retention of voting. All agents of a swarm need the same {@code blocksKept}.
 *
 * @param agreement the consensus timeouts
 * @param retransmitNanos the interval between retransmission requests during an agreement
 * @param ballotPollNanos the interval between requests for missing ballots while a question is open
 * @param clockSkewMillis the maximum difference between a block's time and the voter's clock
 * @param blocksKept the number of recent blocks whose certificates stay in the state
 * @param closedMax the number of ids of closed questions that an agent retains
 */
public record DecisionSettings(
        AgreementSettings agreement,
        long retransmitNanos,
        long ballotPollNanos,
        long clockSkewMillis,
        int blocksKept,
        int closedMax) {

    /** The settings for a local network. */
    public static final DecisionSettings LOCAL =
            new DecisionSettings(AgreementSettings.LOCAL, 50_000_000, 1_000_000_000, 10_000, 256, 20_000);

    private static final int BLOCKS_KEPT_MIN = 5;

    /** Requires a minimum of blocks, and capacity for the ids of all their results. */
    public DecisionSettings {
        if (blocksKept < BLOCKS_KEPT_MIN || closedMax < blocksKept * Block.RESULTS_MAX) {
            throw new IllegalArgumentException(
                    "expected at least " + BLOCKS_KEPT_MIN + " blocks, and capacity for all their results");
        }
    }

    /** Returns a copy with other retention limits, so that a simulation reaches them sooner. */
    public DecisionSettings withRetention(int blocks, int closed) {
        return new DecisionSettings(agreement, retransmitNanos, ballotPollNanos, clockSkewMillis, blocks, closed);
    }
}
