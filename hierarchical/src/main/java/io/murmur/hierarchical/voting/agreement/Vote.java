package io.murmur.hierarchical.voting.agreement;

import io.murmur.protocol.wire.Bytes;

/** One voter's vote in one phase of a round. */
public record Vote(long height, int round, int voter, Phase phase, BlockChoice choice, Bytes signature)
        implements Signed {
    /** Returns this vote with its signature. */
    public Vote signed(Bytes by) {
        return new Vote(height, round, voter, phase, choice, by);
    }
}
