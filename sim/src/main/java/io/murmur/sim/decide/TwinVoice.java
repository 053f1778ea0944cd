package io.murmur.sim.decide;

import io.murmur.hierarchical.voting.agreement.Block;
import io.murmur.hierarchical.voting.agreement.BlockChoice;
import io.murmur.hierarchical.voting.agreement.Decision;
import io.murmur.hierarchical.voting.agreement.Proposal;
import io.murmur.hierarchical.voting.agreement.Signed;
import io.murmur.hierarchical.voting.agreement.Vote;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The voice of a liar's twin. A liar runs two voters under one number (after Twins, Bano et al. 2020). Both follow the rules, and
 * each speaks with one half of the others only. In some runs a twin also signs something else, and tells it to some of them.
 *
 * @param lying the share of the others that hear something else
 * @param known blocks that liars have heard of
 */
record TwinVoice(Seat seat, double lying, List<Block> known, Surroundings around, SplittableRandom random)
        implements SimulatedVoter.Voice {
    @Override
    public void say(Signed message) {
        if (message instanceof Proposal proposal) {
            known.add(proposal.block());
        }
        VotersNetwork network = around.network();
        Signed lie = lying > 0 ? lie(message) : message;
        for (int other = seat.half(); other < network.size(); other += 2) {
            if (other != seat.voter()) {
                Signed told = random.nextDouble() < lying ? lie : message;
                network.send(seat, other, voter -> voter.hear(seat, List.of(told)));
            }
        }
    }

    private Signed lie(Signed message) {
        VotedQuestion question = around.question();
        return switch (message) {
            case Proposal proposal -> {
                long millis = proposal.block().millis() + random.nextInt(1_000);
                Block block = random.nextBoolean() ? question.block(millis) : question.falseBlock(millis);
                known.add(block);
                Proposal other = new Proposal(proposal.height(), proposal.round(), seat.voter(), -1, block, Bytes.NONE);
                yield other.signed(around.signatures().sign(other, question.epoch()));
            }
            case Vote vote -> {
                int pick = random.nextInt(known.size() + 1);
                Hash block = pick == known.size() ? Hash.ZERO : known.get(pick).hash();
                Vote other = new Vote(
                        vote.height(),
                        vote.round(),
                        seat.voter(),
                        vote.phase(),
                        new BlockChoice(block, -1),
                        Bytes.NONE);
                yield other.signed(around.signatures().sign(other, question.epoch()));
            }
        };
    }

    @Override
    public void decided(Decision decision) {
        // what a liar decides counts for nobody
    }
}
