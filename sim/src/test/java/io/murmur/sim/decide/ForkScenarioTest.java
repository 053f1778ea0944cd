package io.murmur.sim.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.voting.IdealSignatures;
import io.murmur.voting.agreement.Agreement;
import io.murmur.voting.agreement.AgreementSettings;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.BlockChoice;
import io.murmur.voting.agreement.Decision;
import io.murmur.voting.agreement.Phase;
import io.murmur.voting.agreement.Proposal;
import io.murmur.voting.agreement.Signed;
import io.murmur.voting.agreement.Vote;
import io.murmur.voting.agreement.VoterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * The shortest schedule that forks the chain unless locks survive a restart. Random schedules rarely find it.
 *
 * <p>Two of seven voters are Byzantine. Their precommits let one honest voter decide in round 0. In round 1 one of them
 * proposes another block, which only the two other voters that are locked on the first block can stop.
 */
class ForkScenarioTest {
    private static final int VOTERS = 7;
    private static final int HONEST = 5;

    @Test
    void locksPreventASecondDecision() {
        AgreementChecker checks = play(Set.of());
        assertEquals(List.of(), checks.violations());
        assertEquals(1, checks.deciders());
    }

    @Test
    void votersThatLoseTheirLocksInARestartDecideASecondBlock() {
        List<String> violations = play(Set.of(BrokenRule.FORGETS_LOCK)).violations();
        assertTrue(violations.contains("voter 1 decides another block than voter 0"), violations::toString);
    }

    private static AgreementChecker play(Set<BrokenRule> breaks) {
        Script script = LongStream.iterate(1, seed -> seed + 1)
                .mapToObj(seed -> new Script(breaks, seed))
                .filter(each -> each.proposer(0) == 0 && each.proposer(1) >= HONEST)
                .findFirst()
                .orElseThrow();
        Block first = script.decideInRoundZero();
        assertEquals(1, script.checks.deciders());
        script.proposeAnotherBlockInRoundOne(first);
        return script.checks;
    }

    /** Honest voters that receive only what the script delivers. */
    private static final class Script {
        private final Timeline time = new Timeline();
        private final Hasher hasher = new Hasher();
        private final IdealSignatures signatures = new IdealSignatures(hasher);
        private final List<Signed> sent = new ArrayList<>();
        private final VotedQuestion question;
        private final AgreementChecker checks;
        private final List<SimulatedVoter> honest;

        Script(Set<BrokenRule> breaks, long seed) {
            UnstableNetwork timely = new UnstableNetwork(null, null, null, 0);
            VotingPlan plan = new VotingPlan(VOTERS, List.of(), timely, 0, breaks, seed);
            question = new VotedQuestion(plan, _ -> 1, hasher);
            checks = new AgreementChecker(question, signatures, hasher);
            VotersNetwork network = new VotersNetwork(time, VOTERS, timely, seed);
            VotingContext context = new VotingContext(plan, question, signatures, network, time);
            // the same seed for all, so that their clocks agree
            honest = IntStream.range(0, HONEST)
                    .mapToObj(voter -> new SimulatedVoter(
                            VoterEndpoint.honest(voter), context, recorder(voter), new SplittableRandom(seed)))
                    .toList();
        }

        private SimulatedVoter.Behaviour recorder(int voter) {
            return new SimulatedVoter.Behaviour() {
                @Override
                public void broadcast(Signed message) {
                    checks.onSent(message);
                    sent.add(message);
                }

                @Override
                public boolean sendsRequests() {
                    return false;
                }

                @Override
                public void onDecision(Decision decision) {
                    checks.onDecision(voter, decision);
                }
            };
        }

        int proposer(int round) {
            VoterState state = VoterState.at(0);
            SimulatedVoter host = honest.getFirst();
            return new Agreement(question.counted(), 0, question.epoch().seed(), state, AgreementSettings.LOCAL, host)
                    .proposer(round);
        }

        /** Voters 0 to 2 lock on the proposal, 3 and 4 precommit nil, and only voter 0 decides. */
        Block decideInRoundZero() {
            honest.forEach(SimulatedVoter::restart);
            Proposal proposal = (Proposal) sent.getFirst();
            deliver(honest, List.of(proposal));
            List<Signed> prevotes = honestVotes(Phase.PREVOTE, 0);
            deliver(honest.subList(0, 3), prevotes);
            deliver(honest.subList(3, HONEST), prevotes.subList(1, HONEST));
            deliver(honest.subList(3, HONEST), byzantineVotes(Phase.PREVOTE, 0, BlockChoice.NIL));
            expireVoteTimeouts();
            deliver(honest.subList(0, 1), honestVotes(Phase.PRECOMMIT, 0));
            deliver(honest.subList(0, 1), byzantineVotes(Phase.PRECOMMIT, 0, proposal.choice()));
            return proposal.block();
        }

        /** The undecided voters restart and enter round 1, where the Byzantine voters back another block. */
        void proposeAnotherBlockInRoundOne(Block first) {
            List<SimulatedVoter> undecided = honest.subList(1, HONEST);
            undecided.forEach(SimulatedVoter::restart);
            deliver(undecided, honestVotes(Phase.PRECOMMIT, 0));
            expireVoteTimeouts();
            Proposal second = new Proposal(0, 1, proposer(1), -1, question.block(first.millis() + 1), Bytes.NONE);
            deliver(undecided, List.of(second.signed(signatures.sign(second, question.epoch()))));
            for (Phase phase : Phase.values()) {
                List<Signed> votes = honestVotes(phase, 1);
                assertEquals(undecided.size(), votes.size(), phase::name);
                deliver(undecided, votes);
                deliver(undecided, byzantineVotes(phase, 1, second.choice()));
                expireVoteTimeouts();
            }
        }

        private static void deliver(List<SimulatedVoter> to, List<Signed> messages) {
            to.forEach(voter -> voter.receive(VoterEndpoint.byzantine(HONEST), messages));
        }

        private List<Signed> honestVotes(Phase phase, int round) {
            return sent.stream()
                    .filter(message -> message instanceof Vote vote && vote.phase() == phase && vote.round() == round)
                    .distinct()
                    .toList();
        }

        private List<Signed> byzantineVotes(Phase phase, int round, BlockChoice choice) {
            return IntStream.range(HONEST, VOTERS)
                    .mapToObj(voter -> new Vote(0, round, voter, phase, choice, Bytes.NONE))
                    .<Signed>map(vote -> vote.signed(signatures.sign(vote, question.epoch())))
                    .toList();
        }

        /** Advances past the vote timeouts of rounds 0 and 1, but not past the next propose timeout. */
        private void expireVoteTimeouts() {
            long endNanos = time.nowNanos() + 200 * Timeline.MILLI;
            time.run(() -> time.nowNanos() >= endNanos, endNanos + Timeline.SECOND);
        }
    }
}
