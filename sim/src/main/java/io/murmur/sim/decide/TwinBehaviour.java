package io.murmur.sim.decide;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.BlockChoice;
import io.murmur.voting.agreement.Decision;
import io.murmur.voting.agreement.Proposal;
import io.murmur.voting.agreement.Signed;
import io.murmur.voting.agreement.Vote;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One twin of an equivocating voter (after Twins, Bano et al. 2020). Both twins run the protocol under one index, and
 * each talks to half of the voters. In some runs a twin also sends conflicting messages within its half.
 *
 * @param conflictRate the probability that a recipient gets a conflicting message
 * @param known the blocks that any twin has proposed
 */
record TwinBehaviour(
        VoterEndpoint endpoint, double conflictRate, List<Block> known, VotingContext context, SplittableRandom random)
        implements SimulatedVoter.Behaviour {
    @Override
    public void broadcast(Signed message) {
        if (message instanceof Proposal proposal) {
            known.add(proposal.block());
        }
        VotersNetwork network = context.network();
        Signed conflicting = conflictRate > 0 ? conflicting(message) : message;
        for (int other = endpoint.half(); other < network.size(); other += 2) {
            if (other != endpoint.voter()) {
                Signed outgoing = random.nextDouble() < conflictRate ? conflicting : message;
                network.send(endpoint, other, voter -> voter.receive(endpoint, List.of(outgoing)));
            }
        }
    }

    private Signed conflicting(Signed message) {
        VotedQuestion question = context.question();
        return switch (message) {
            case Proposal proposal -> {
                long millis = proposal.block().millis() + random.nextInt(1_000);
                Block block = random.nextBoolean() ? question.block(millis) : question.falseBlock(millis);
                known.add(block);
                Proposal other =
                        new Proposal(proposal.height(), proposal.round(), endpoint.voter(), -1, block, Bytes.NONE);
                yield other.signed(context.signatures().sign(other, question.epoch()));
            }
            case Vote vote -> {
                int pick = random.nextInt(known.size() + 1);
                Hash block = pick == known.size() ? Hash.ZERO : known.get(pick).hash();
                Vote other = new Vote(
                        vote.height(),
                        vote.round(),
                        endpoint.voter(),
                        vote.phase(),
                        new BlockChoice(block, -1),
                        Bytes.NONE);
                yield other.signed(context.signatures().sign(other, question.epoch()));
            }
        };
    }

    @Override
    public void onDecision(Decision decision) {
        // the decisions of Byzantine voters are not checked
    }
}
