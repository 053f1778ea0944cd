package io.murmur.hierarchical.voting.epoch;

import io.murmur.hierarchical.voting.agreement.Block;
import io.murmur.hierarchical.voting.agreement.VoterReport;
import io.murmur.hierarchical.voting.agreement.VoterSet;
import io.murmur.protocol.merkle.Hasher;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How weights change: from what the chain says, and nothing else. So all voters come to the same epoch.
 *
 * @param now the epoch that would end
 * @param blocks its last ones
 * @param hasher of the agent
 */
public record Reweighting(Epoch now, List<Block> blocks, Hasher hasher) {
    /** The blocks of an epoch that are looked at: fewer than agents keep. */
    public static final int BLOCKS = 200;

    /** Weights change no sooner, unless a voter is to lose its vote. */
    public static final long DAY_MILLIS = 86_400_000;

    /** A voter that lied has no vote for so long. */
    static final long BARRED_MILLIS = 7 * DAY_MILLIS;

    /** From nothing to all of a voter's honesty. */
    private static final long HONEST_MILLIS = 30 * DAY_MILLIS;

    /** Presence counts in such steps, so that weights do not change for nothing. */
    private static final int PRESENCE_STEP = 100;

    /** From this presence on a voter counts as there. */
    private static final int PRESENT = 500;

    /** Returns the epoch behind a block of a time with this report; null if nobody would have a vote. */
    @Nullable
    public Epoch next(VoterReport report, long millis) {
        VoterSet voters = now.voterSet();
        int[] heard = Presence.of(voters, blocks);
        List<Standing> standings = new ArrayList<>();
        long accused = 0;
        for (int voter = 0; voter < voters.size(); voter++) {
            Standing before = now.voters().get(voter).standing();
            Standing rested = rested(before, millis, heard == null ? before.presence() : heard[voter]);
            if (report.accused().get(voter)) {
                accused += voters.weight(voter);
            }
            standings.add(
                    report.revoked().get(voter)
                            ? barred(rested, rested.stake(), rested.honesty(), Standing.NEVER)
                            : report.accused().get(voter)
                                    ? barred(rested, rested.stake() / 2, 0, millis + BARRED_MILLIS)
                                    : rested);
        }
        QuorumLevel level = QuorumLevel.after(accused, voters.total());
        if (level.compareTo(now.level()) < 0) {
            level = isOld(millis) ? now.level().lower() : now.level();
        }
        boolean hasVotes = Arrays.stream(now.rule().weights(standings)).anyMatch(weight -> weight > 0);
        return hasVotes ? bearable(level, standings, millis) : null;
    }

    /** Returns the standing of a voter that did nothing wrong. */
    private Standing rested(Standing before, long millis, int heard) {
        long grown = before.honesty() + Standing.WHOLE * Math.max(0, millis - now.millis()) / HONEST_MILLIS;
        int mean = (before.presence() + heard) / 2;
        int presence = (mean + PRESENCE_STEP / 2) / PRESENCE_STEP * PRESENCE_STEP;
        boolean isBack = before.isBarred() && before.backMillis() <= millis;
        return new Standing(
                before.principal(),
                before.stake(),
                (int) Math.min(Standing.WHOLE, grown),
                presence,
                isBack ? now.number() : before.accusedIn(), // what its votes without weight said is settled too
                isBack ? 0 : before.backMillis());
    }

    private Standing barred(Standing voter, int stake, int honesty, long backMillis) {
        return new Standing(voter.principal(), stake, honesty, voter.presence(), now.number(), backMillis);
    }

    /** Makes the epoch. Its quorum is only so high that the voters of late can reach it, and that any one may be missing. */
    private Epoch bearable(QuorumLevel wanted, List<Standing> standings, long millis) {
        Epoch next = now.changed(millis, wanted, standings, hasher);
        while (next.level() != QuorumLevel.TWO_THIRDS && !isBearable(next)) {
            next = now.changed(millis, next.level().lower(), standings, hasher);
        }
        return next;
    }

    private static boolean isBearable(Epoch epoch) {
        long present = epoch.voters().stream()
                .filter(voter -> voter.standing().presence() >= PRESENT)
                .mapToLong(EpochVoter::weight)
                .sum();
        return epoch.failuresBorne() > 0 && epoch.voterSet().decides(present);
    }

    private boolean isOld(long millis) {
        return millis >= now.millis() + DAY_MILLIS;
    }

    /** Returns whether it is time for an epoch that {@link #next} made: somebody loses its vote, or a day's weights differ. */
    public boolean isDue(VoterReport report, Epoch next) {
        return now.changes() < Epoch.CHANGES_MAX - 1 && (report.bars() || (isOld(next.millis()) && isOther(next)));
    }

    /** Returns whether the quorum is another one, or a voter's part of the weight differs by more than a twentieth of it. */
    private boolean isOther(Epoch next) {
        VoterSet before = now.voterSet();
        VoterSet after = next.voterSet();
        return now.level() != next.level()
                || IntStream.range(0, before.size()).anyMatch(voter -> {
                    double was = (double) before.weight(voter) / before.total();
                    double is = (double) after.weight(voter) / after.total();
                    return Math.abs(is - was) > was / 20;
                });
    }
}
