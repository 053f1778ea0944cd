package io.murmur.sim.decide;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.sim.voting.IdealSignatures;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.agreement.VoterReport;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Nominee;
import io.murmur.voting.epoch.WeightRule;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The single question of a {@link VotingRun}. All voters accept it and know each other's answers, but a Byzantine
 * proposer may claim otherwise.
 */
final class VotedQuestion {
    private static final int ACCEPT = 1;
    private static final int REJECT = 2;
    private static final long CLOCKS_MILLIS = 10_000;

    private final Hasher hasher;
    private final Epoch epoch;
    private final VoterSet voters;
    private final VoterSet counted;
    private final QuestionResult accepted;
    private final QuestionResult rejected;

    VotedQuestion(VotingPlan plan, IntUnaryOperator weights, Hasher hasher) {
        this.hasher = hasher;
        Hash seed = Hash.of(SplitMix64.mix(plan.seed()), plan.seed(), 0, 0);
        List<Nominee> nominees = IntStream.range(0, plan.voters())
                .mapToObj(voter ->
                        new Nominee(IdealSignatures.key(voter), weights.applyAsInt(voter), String.valueOf(voter)))
                .toList();
        epoch = Epoch.named(null, 0, seed, WeightRule.STAKE, nominees, hasher);
        voters = epoch.voterSet();
        counted = plan.breaks().contains(BrokenRule.LOW_QUORUM) ? halved(plan) : voters;
        accepted = result(seed, ACCEPT);
        rejected = result(seed, REJECT);
    }

    /**
     * Sets the weight of half of the voters, all honest, to 0. Two thirds of the rest are then a third of all.
     * {@link VoterSet} rejects such a low quorum if it is set directly.
     */
    private static VoterSet halved(VotingPlan plan) {
        int heard = plan.honest() - Math.min(plan.honest(), plan.voters() / 2);
        return VoterSet.of(IntStream.range(0, plan.voters())
                .map(voter -> voter < heard || voter >= plan.honest() ? 1 : 0)
                .toArray());
    }

    private QuestionResult result(Hash id, int choice) {
        int[] answers = new int[voters.size()];
        Arrays.fill(answers, choice);
        return QuestionResult.of(id, answers, voters, false);
    }

    Epoch epoch() {
        return epoch;
    }

    /** Returns the voter set that the agreement uses. It is the real one unless a rule is broken. */
    VoterSet counted() {
        return counted;
    }

    /** Returns a block with the correct result. */
    Block block(long millis) {
        return block(millis, accepted);
    }

    /** Returns a block that claims that all voters rejected. */
    Block falseBlock(long millis) {
        return block(millis, rejected);
    }

    private Block block(long millis, QuestionResult result) {
        return Block.of(epoch.number(), 0, Hash.ZERO, millis, List.of(result), VoterReport.NONE, Hash.ZERO, hasher);
    }

    boolean isWellFormed(Block block) {
        return block.epoch() == epoch.number()
                && block.height() == 0
                && block.previous().isZero()
                && block.isConsistent(voters);
    }

    /** Returns whether a voter with this clock accepts a block: its answers are correct, and its time is in range. */
    boolean isAcceptable(Block block, long nowMillis) {
        return block.results().equals(List.of(accepted)) && Math.abs(block.millis() - nowMillis) <= CLOCKS_MILLIS;
    }
}
