package io.murmur.hierarchical.voting.epoch;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;

/**
 * What a voter's weight follows from.
 *
 * @param principal the first voter of the person or team that answers for this one
 * @param stake what the authority gave it, in thousandths of a vote. Half of it is lost with each proven lie
 * @param honesty in thousandths: none after a proven lie, all after 30 days without one
 * @param presence how often the others heard it, in thousandths
 * @param accusedIn the number of the epoch that ended with the last accusation. What the voter did until then is settled
 * @param backMillis until then it has no vote, in milliseconds since 1970; {@link #NEVER} after its passport was revoked
 */
public record Standing(int principal, int stake, int honesty, int presence, int accusedIn, long backMillis) {
    /** All of a share. */
    public static final int WHOLE = 1_000;

    /** For a voter that only the authority can bring back. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Returns the standing of a voter that the authority has just named. */
    static Standing named(int principal, int votes, int epoch) {
        int stake = WHOLE * Math.min(votes, Passport.WEIGHT_MAX);
        return new Standing(principal, stake, WHOLE, WHOLE, epoch - 1, 0);
    }

    /** Returns whether it has no vote, whatever its stake. */
    public boolean isBarred() {
        return backMillis > 0;
    }

    void write(RecordWriter to) {
        to.u16(principal).u32(stake).u16(honesty).u16(presence).u32(accusedIn).u64(backMillis);
    }

    static Standing read(RecordReader from) {
        Standing standing = new Standing(from.u16(), from.u32(), from.u16(), from.u16(), from.u32(), from.u64());
        from.check(standing.stake >= 0
                && standing.honesty <= WHOLE
                && standing.presence <= WHOLE
                && standing.backMillis >= 0);
        return standing;
    }
}
