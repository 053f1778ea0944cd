package io.murmur.sim.decide;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.sim.voting.IdealSignatures;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.Decision;
import io.murmur.voting.agreement.Signed;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** One deterministic run of the agreement on one block, with Byzantine voters and an initially unstable network. */
public final class VotingRun {
    /** The timeout once the network is timely. Honest voters that can decide do so within a few rounds. */
    private static final long TIMELY_FOR_NANOS = 60 * Timeline.SECOND;

    private static final double CONFLICT_RATE = 0.3;

    private final VotingPlan plan;
    private final Timeline time = new Timeline();
    private final VotersNetwork network;
    private final VotingContext context;
    private final AgreementChecker checks;
    private final SplittableRandom random;

    /**
     * 0 in half of the runs, where twins only follow the protocol. In the others they also sign conflicting messages.
     */
    private final double conflictRate;

    private final List<Block> known = new ArrayList<>();

    VotingRun(VotingPlan plan, IntUnaryOperator weights) {
        this.plan = plan;
        Hasher hasher = new Hasher();
        this.network = new VotersNetwork(time, plan.voters(), plan.network(), plan.seed());
        VotedQuestion question = new VotedQuestion(plan, weights, hasher);
        IdealSignatures signatures = new IdealSignatures(hasher);
        this.context = new VotingContext(plan, question, signatures, network, time);
        this.checks = new AgreementChecker(question, signatures, hasher);
        this.random = new SplittableRandom(plan.seed());
        this.conflictRate = random.nextBoolean() ? CONFLICT_RATE : 0;
    }

    /** Simulates until all honest voters have decided, an invariant is violated, or the run times out. */
    public static VotingResult of(VotingPlan plan) {
        return new VotingRun(plan, _ -> 1).play();
    }

    /** Schedules an immediate restart of a voter, in addition to the plan's crashes. */
    void restartAt(long nanos, int voter) {
        time.after(nanos, () -> network.instances(voter).forEach(SimulatedVoter::restart));
    }

    List<SimulatedVoter> honestVoters() {
        return IntStream.range(0, plan.honest())
                .mapToObj(voter -> network.instances(voter).getFirst())
                .toList();
    }

    VotingResult play() {
        long startNanos = System.nanoTime();
        for (int number = 0; number < plan.honest(); number++) {
            add(List.of(honest(VoterEndpoint.honest(number))));
        }
        int number = plan.honest();
        for (Liars group : plan.groups()) {
            for (int i = 0; i < group.count(); i++) {
                add(byzantine(number++, group));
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

    private SimulatedVoter honest(VoterEndpoint endpoint) {
        return voter(endpoint, new SimulatedVoter.Behaviour() {
            @Override
            public void broadcast(Signed message) {
                checks.onSent(message);
                List<Signed> outgoing = List.of(message);
                for (int other = 0; other < network.size(); other++) {
                    if (other != endpoint.voter()) {
                        network.send(endpoint, other, voter -> voter.receive(endpoint, outgoing));
                    }
                }
            }

            @Override
            public void onDecision(Decision decision) {
                checks.onDecision(endpoint.voter(), decision);
            }
        });
    }

    /** Creates a Byzantine voter's instances: two if it equivocates, and none if it is always silent. */
    private List<SimulatedVoter> byzantine(int number, Liars group) {
        VoterEndpoint endpoint = VoterEndpoint.byzantine(number);
        return switch (group.lies()) {
            case EQUIVOCATE ->
                IntStream.range(0, 2)
                        .mapToObj(half -> VoterEndpoint.twin(number, half))
                        .map(twin -> voter(twin, new TwinBehaviour(twin, conflictRate, known, context, random.split())))
                        .toList();
            case SILENT ->
                group.when().equals(TimeSpan.ALWAYS) ? List.of() : byzantine(endpoint, group, (_, _) -> List.of());
            case HIDE -> byzantine(endpoint, group, new Tampering.Hiding(number, random.nextLong()));
            case FORGE -> byzantine(endpoint, group, new Tampering.Forging(number, context, random.split()));
            case REPLAY -> byzantine(endpoint, group, new Tampering.Replaying(random.split()));
        };
    }

    private List<SimulatedVoter> byzantine(VoterEndpoint endpoint, Liars group, Tampering tampering) {
        return List.of(voter(endpoint, new ByzantineBehaviour(endpoint, group, tampering, context)));
    }

    private SimulatedVoter voter(VoterEndpoint endpoint, SimulatedVoter.Behaviour behaviour) {
        return new SimulatedVoter(endpoint, context, behaviour, random.split());
    }
}
