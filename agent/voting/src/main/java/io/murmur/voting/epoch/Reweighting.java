package io.murmur.voting.epoch;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.VoterReport;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.factor.Conduct;
import io.murmur.voting.factor.Factor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the next weights. It is a function of the chain alone, so all voters compute the same epoch.
 *
 * @param now the current epoch
 * @param blocks its last blocks
 */
public record Reweighting(Epoch now, List<Block> blocks, Hasher hasher) {
    /** The number of recent blocks that count. Agents retain more. */
    public static final int BLOCKS = 200;

    /** The minimum time between weight changes, unless a voter is barred. */
    public static final long DAY_MILLIS = 86_400_000;

    /** How long an equivocating voter is barred. */
    static final long BARRED_MILLIS = 7 * DAY_MILLIS;

    /** The time in which honesty recovers from zero to full. */
    private static final long HONEST_MILLIS = 30 * DAY_MILLIS;

    /** Presence is rounded to this step, so that noise does not change weights. */
    private static final int PRESENCE_STEP = 100;

    /** The minimum presence of a voter that counts as available. */
    private static final int PRESENT = 500;

    /** Returns the epoch that follows a block with this report and time; null if no voter would have a weight. */
    @Nullable
    public Epoch next(VoterReport report, long millis) {
        VoterSet voters = now.voterSet();
        int[] heard = conduct().measure(Factor.PRESENCE);
        Rescoring rescoring = new Rescoring(now, conduct(), millis);
        List<Standing> standings = new ArrayList<>();
        for (int voter = 0; voter < voters.size(); voter++) {
            Standing before = now.voters().get(voter).standing();
            Standing recovered =
                    recovered(before, millis, heard[voter] == Conduct.UNKNOWN ? before.presence() : heard[voter]);
            Standing next = report.revoked().get(voter)
                    ? barred(recovered, recovered.stake(), recovered.honesty(), Standing.NEVER)
                    : report.accused().get(voter)
                            ? barred(recovered, recovered.stake() / 2, 0, millis + BARRED_MILLIS)
                            : recovered;
            standings.add(next.withScores(rescoring.scores(voter, report)));
        }
        long accused = report.accused().stream()
                .filter(voter -> voter < voters.size())
                .mapToLong(voters::weight)
                .sum();
        QuorumLevel level = QuorumLevel.after(accused, voters.total());
        if (level.compareTo(now.level()) < 0) {
            level = isOld(millis) ? now.level().lower() : now.level();
        }
        boolean hasVotes =
                Arrays.stream(now.rule().weights(standings, now.factors())).anyMatch(weight -> weight > 0);
        return hasVotes ? withReachableQuorum(level, standings, millis) : null;
    }

    private Conduct conduct() {
        return new Conduct(now.voterSet(), now.seed(), blocks);
    }

    /** Returns a voter's next standing, before any new penalty. */
    private Standing recovered(Standing before, long millis, int heard) {
        long grown = before.honesty() + Standing.FULL * Math.max(0, millis - now.millis()) / HONEST_MILLIS;
        int mean = (before.presence() + heard) / 2;
        int presence = (mean + PRESENCE_STEP / 2) / PRESENCE_STEP * PRESENCE_STEP;
        boolean isBack = before.isBarred() && before.backMillis() <= millis;
        return new Standing(
                before.principal(),
                before.stake(),
                (int) Math.min(Standing.FULL, grown),
                presence,
                isBack ? now.number() : before.accusedIn(), // also settles equivocations while it was barred
                isBack ? 0 : before.backMillis());
    }

    private Standing barred(Standing voter, int stake, int honesty, long backMillis) {
        return new Standing(voter.principal(), stake, honesty, voter.presence(), now.number(), backMillis);
    }

    /** Creates the epoch. Lowers the quorum until the available voters can reach it and any one voter may fail. */
    private Epoch withReachableQuorum(QuorumLevel wanted, List<Standing> standings, long millis) {
        Epoch next = now.changed(millis, wanted, standings, hasher);
        while (next.level() != QuorumLevel.TWO_THIRDS && !isReachable(next)) {
            next = now.changed(millis, next.level().lower(), standings, hasher);
        }
        return next;
    }

    private static boolean isReachable(Epoch epoch) {
        long present = epoch.voters().stream()
                .filter(voter -> voter.standing().presence() >= PRESENT)
                .mapToLong(EpochVoter::weight)
                .sum();
        return epoch.failuresTolerated() > 0 && epoch.voterSet().isQuorum(present);
    }

    private boolean isOld(long millis) {
        return millis >= now.millis() + DAY_MILLIS;
    }

    /** Returns whether an epoch from {@link #next} is due: a voter is barred, or the weights differ after a day. */
    public boolean isDue(VoterReport report, Epoch next) {
        return now.changes() < Epoch.CHANGES_MAX - 1
                && (report.bars() || (isOld(next.millis()) && (differs(next) || isRescored(next))));
    }

    /**
     * Returns whether a score has changed. Scores move in steps that {@link #differs} may never notice. A new epoch
     * discards the blocks, so this waits until they show enough.
     */
    private boolean isRescored(Epoch next) {
        return !scores(now).equals(scores(next)) && conduct().isRepresentative();
    }

    private static List<List<Integer>> scores(Epoch epoch) {
        return epoch.voters().stream().map(voter -> voter.standing().scores()).toList();
    }

    /** Returns whether the quorum level differs, or a voter's share of the weight changes by more than a twentieth. */
    private boolean differs(Epoch next) {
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
