package io.murmur.sim.decide;

import io.murmur.hierarchical.voting.agreement.Block;
import io.murmur.hierarchical.voting.agreement.Decision;
import io.murmur.hierarchical.voting.agreement.Signed;
import io.murmur.protocol.merkle.Hasher;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** One decision: voters, liars and a network that is bad at first. The same plan gives the same run. */
public final class VotingRun {
    /** How long the network is timely before the run is given up. Honest voters that can decide do so in a few rounds. */
    private static final long TIMELY_FOR_NANOS = 60 * Timeline.SECOND;

    private static final double LYING = 0.3;

    private final VotingPlan plan;
    private final Timeline time = new Timeline();
    private final VotersNetwork network;
    private final Surroundings around;
    private final VotingChecks checks;
    private final SplittableRandom random;

    /** In half of the runs liars only live two lives. In the others they also sign whatever they like. */
    private final double lying;

    private final List<Block> known = new ArrayList<>();

    VotingRun(VotingPlan plan, IntUnaryOperator weights) {
        this.plan = plan;
        Hasher hasher = new Hasher();
        this.network = new VotersNetwork(time, plan.voters(), plan.network(), plan.seed());
        VotedQuestion question = new VotedQuestion(plan, weights, hasher);
        IdealSignatures signatures = new IdealSignatures(hasher);
        this.around = new Surroundings(plan, question, signatures, network, time);
        this.checks = new VotingChecks(question, signatures, hasher);
        this.random = new SplittableRandom(plan.seed());
        this.lying = random.nextBoolean() ? LYING : 0;
    }

    /** Simulates a decision until all honest voters have made it, something is wrong, or the time is up. */
    public static VotingResult of(VotingPlan plan) {
        return new VotingRun(plan, _ -> 1).play();
    }

    /** Schedules an immediate restart of a voter, in addition to the plan's crashes. */
    void restartAt(long nanos, int voter) {
        time.after(nanos, () -> network.instances(voter).forEach(SimulatedVoter::restart));
    }

    VotingResult play() {
        long startNanos = System.nanoTime();
        for (int number = 0; number < plan.honest(); number++) {
            add(List.of(honest(Seat.honest(number))));
        }
        int number = plan.honest();
        for (Liars group : plan.groups()) {
            for (int i = 0; i < group.count(); i++) {
                add(liar(number++, group));
            }
        }
        time.run(() -> checks.isOver(plan.honest()), plan.network().timelyNanos() + TIMELY_FOR_NANOS);
        long datagrams =
                IntStream.range(0, plan.honest()).mapToLong(network::sent).sum();
        return new VotingResult(
                plan,
                checks.deciders(),
                checks.rounds(),
                time.nowNanos() / (double) Timeline.SECOND,
                datagrams / (double) plan.honest(),
                checks.violations(),
                (System.nanoTime() - startNanos) / (double) Timeline.SECOND);
    }

    private void add(List<SimulatedVoter> voter) {
        network.add(voter);
        voter.forEach(SimulatedVoter::plan);
    }

    private SimulatedVoter honest(Seat seat) {
        return voter(seat, new SimulatedVoter.Voice() {
            @Override
            public void say(Signed message) {
                checks.said(message);
                List<Signed> told = List.of(message);
                for (int other = 0; other < network.size(); other++) {
                    if (other != seat.voter()) {
                        network.send(seat, other, voter -> voter.hear(seat, told));
                    }
                }
            }

            @Override
            public void decided(Decision decision) {
                checks.decided(seat.voter(), decision);
            }
        });
    }

    /** Makes a liar: two voters for one with two lives, and none for one that nobody ever hears of. */
    private List<SimulatedVoter> liar(int number, Liars group) {
        Seat seat = Seat.liar(number);
        return switch (group.lies()) {
            case EQUIVOCATE ->
                IntStream.range(0, 2)
                        .mapToObj(half -> Seat.twin(number, half))
                        .map(twin -> voter(twin, new TwinVoice(twin, lying, known, around, random.split())))
                        .toList();
            case SILENT -> group.when().equals(TimeSpan.ALWAYS) ? List.of() : liar(seat, group, (_, _) -> List.of());
            case HIDE -> liar(seat, group, new Hiding(number, random.nextLong()));
            case FORGE -> liar(seat, group, new Forging(number, around, random.split()));
            case REPLAY -> liar(seat, group, new Replaying(random.split()));
        };
    }

    private List<SimulatedVoter> liar(Seat seat, Liars group, Deceit deceit) {
        return List.of(voter(seat, new LiarVoice(seat, group, deceit, around)));
    }

    private SimulatedVoter voter(Seat seat, SimulatedVoter.Voice voice) {
        return new SimulatedVoter(seat, around, voice, random.split());
    }
}
