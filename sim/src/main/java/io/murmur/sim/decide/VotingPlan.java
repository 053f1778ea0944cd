package io.murmur.sim.decide;

import io.murmur.config.Copy;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.chain.DecisionSettings;
import io.murmur.voting.epoch.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The input of one {@link VotingRun}.
 *
 * @param voters the number of voters, including Byzantine ones
 * @param groups the Byzantine voters
 * @param crashes the share of the voters that crash before the network is timely, 0..1
 * @param breaks the rules that honest voters break; empty unless the run tests the checker
 */
public record VotingPlan(
        int voters, List<Liars> groups, UnstableNetwork network, double crashes, Set<BrokenRule> breaks, long seed) {
    /** The default share of voters that crash. */
    public static final double CRASHES_DEFAULT = 0.5;

    /** The minimum time before the network is timely for voters to crash and restart. */
    public static final long CRASHING_NANOS = 3 * Timeline.SECOND;

    /** Rejects plans that cannot be simulated. */
    public VotingPlan {
        groups = List.copyOf(groups);
        breaks = Set.copyOf(breaks);
        long liars = groups.stream().mapToLong(Liars::count).sum();
        if (voters < 1 || voters > VoterSet.MAX) {
            throw new IllegalArgumentException(voters + " voters are not within 1 to " + VoterSet.MAX);
        }
        if (liars < 0 || liars >= voters) {
            throw new IllegalArgumentException(liars + " Byzantine voters leave no honest one among " + voters);
        }
        if (crashes > 0 && network.timelyNanos() < CRASHING_NANOS) {
            throw new IllegalArgumentException("crashes need at least 3 s before the network is timely");
        }
    }

    /** Returns a plan in which all Byzantine voters behave alike, and the seed determines the rest. */
    public static VotingPlan of(int voters, int liars, Lies lies, long seed) {
        List<Liars> groups = List.of(new Liars(lies, liars, TimeSpan.ALWAYS));
        return new VotingPlan(voters, groups, UnstableNetwork.DEFAULT, CRASHES_DEFAULT, Set.of(), seed);
    }

    /**
     * Returns the most harmful behaviour: silence if the Byzantine voters can block a quorum, otherwise equivocation.
     */
    public static Lies worst(int voters, int liars) {
        return isGuaranteed(voters, liars) ? Lies.EQUIVOCATE : Lies.SILENT;
    }

    /** Returns a copy with another seed. */
    public VotingPlan withSeed(long other) {
        return Copy.with(this, VotingPlan::seed, other);
    }

    /**
     * Returns whether whole agents can run this plan: no Byzantine voters, no broken rules, and not too many voters.
     */
    public boolean suitsWholeAgents() {
        return groups.isEmpty() && breaks.isEmpty() && voters <= Epoch.VOTERS_MAX;
    }

    /** Returns the same network and crashes for whole agents, with one question that all accept. */
    public DecisionsPlan forWholeAgents() {
        List<DecisionsFault> faults = new ArrayList<>();
        long timelyNanos = network.timelyNanos();
        TimeSpan cut = network.cut(seed);
        if (timelyNanos > 0) {
            TimeSpan rough = new TimeSpan(0, timelyNanos);
            faults.add(new DecisionsFault.Loss(rough, network.loss(seed), network.slowestNanos(seed)));
        }
        if (timelyNanos > cut.fromNanos()) {
            List<Integer> side = IntStream.range(0, voters)
                    .filter(UnstableNetwork.sides(seed)::near)
                    .boxed()
                    .toList();
            faults.add(new DecisionsFault.Partition(
                    new TimeSpan(cut.fromNanos(), Math.min(timelyNanos, cut.toNanos())), side));
        }
        SplittableRandom random = new SplittableRandom(seed);
        for (int voter = 0; voter < voters; voter++) {
            if (random.nextDouble() < crashes) {
                long fromNanos = random.nextLong(1, timelyNanos - SimulatedVoter.DOWN_NANOS);
                TimeSpan down = new TimeSpan(fromNanos, fromNanos + random.nextLong(1, SimulatedVoter.DOWN_NANOS));
                faults.add(new DecisionsFault.Crash(down, List.of(voter)));
            }
        }
        return new DecisionsPlan(
                voters,
                0,
                DecisionSettings.LOCAL,
                null,
                0,
                List.of(QuestionBatch.accepted(0, 0, 0)),
                faults,
                Set.of(),
                null,
                seed);
    }

    /** Returns the number of Byzantine voters. */
    public int liars() {
        return groups.stream().mapToInt(Liars::count).sum();
    }

    /** Returns the number of honest voters. */
    public int honest() {
        return voters - liars();
    }

    /** Returns whether safety and liveness are guaranteed: fewer than a third of the voters are Byzantine. */
    public boolean isGuaranteed() {
        return isGuaranteed(voters, liars());
    }

    private static boolean isGuaranteed(int voters, int liars) {
        return 3 * liars < voters;
    }
}
