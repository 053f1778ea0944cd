package io.murmur.voting.epoch;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;

/**
 * The inputs of a voter's weight.
 *
 * @param principal the index of the first voter of the same person or team
 * @param stake assigned by the authority, in thousandths of a vote. Each proven equivocation halves it
 * @param honesty in thousandths: zero after an equivocation, full after 30 days without one
 * @param presence how often other voters heard from it, in thousandths
 * @param accusedIn the number of the epoch that ended with its last accusation. Evidence up to that epoch is settled
 * @param backMillis it is barred until then, in milliseconds since 1970; {@link #NEVER} after a revocation
 * @param scores one for each factor of the epoch's rule, in thousandths
 */
public record Standing(
        int principal, int stake, int honesty, int presence, int accusedIn, long backMillis, List<Integer> scores) {
    /** 100 %, in thousandths. */
    public static final int FULL = 1_000;

    /** Bars a voter until the authority names it again. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Creates a standing without scores. */
    public Standing(int principal, int stake, int honesty, int presence, int accusedIn, long backMillis) {
        this(principal, stake, honesty, presence, accusedIn, backMillis, List.of());
    }

    /** Returns a copy with other scores. */
    public Standing withScores(List<Integer> next) {
        return new Standing(principal, stake, honesty, presence, accusedIn, backMillis, next);
    }

    /** Returns the initial standing of a voter that the authority has just named. */
    static Standing named(int principal, int votes, int epoch) {
        int stake = FULL * Math.min(votes, Passport.WEIGHT_MAX);
        return new Standing(principal, stake, FULL, FULL, epoch - 1, 0);
    }

    /** Returns whether the voter has no weight, regardless of its stake. */
    public boolean isBarred() {
        return backMillis > 0;
    }

    void write(RecordWriter to) {
        to.u16(principal).u32(stake).u16(honesty).u16(presence).u32(accusedIn).u64(backMillis);
        scores.forEach(to::u16);
    }

    static Standing read(RecordReader from, int factors) {
        Standing standing = new Standing(
                from.u16(),
                from.u32(),
                from.u16(),
                from.u16(),
                from.u32(),
                from.u64(),
                from.list(factors, RecordReader::u16));
        from.check(standing.stake >= 0
                && standing.honesty <= FULL
                && standing.presence <= FULL
                && standing.backMillis >= 0
                && standing.scores.stream().allMatch(score -> score <= FULL));
        return standing;
    }
}
