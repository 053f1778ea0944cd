package io.murmur.voting.agreement;

import io.murmur.protocol.wire.Bytes;

/** A prevote or a precommit. */
public record Vote(long height, int round, int voter, Phase phase, BlockChoice choice, Bytes signature)
        implements Signed {
    /** Returns a copy with the given signature. */
    public Vote signed(Bytes by) {
        return new Vote(height, round, voter, phase, choice, by);
    }
}
