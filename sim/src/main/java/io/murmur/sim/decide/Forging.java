package io.murmur.sim.decide;

import io.murmur.hierarchical.voting.agreement.Signed;
import io.murmur.hierarchical.voting.agreement.Vote;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Adds the same votes in the names of others to a liar's own ones. It has no other key than its own to sign them with. */
record Forging(int liar, Surroundings around, SplittableRandom random) implements Deceit {
    @Override
    public List<Signed> told(int other, List<Signed> truth) {
        List<Signed> told = new ArrayList<>(truth);
        for (Signed message : truth) {
            if (message instanceof Vote vote && vote.voter() == liar) {
                int voters = around.plan().voters();
                int first = random.nextInt(voters);
                for (int i = 0; i < Math.min(MORE_MAX, voters); i++) {
                    told.add(forged(vote, (first + i) % voters));
                }
            }
        }
        return told;
    }

    private Vote forged(Vote own, int name) {
        Vote vote = new Vote(own.height(), own.round(), name, own.phase(), own.choice(), own.signature());
        return vote.signed(around.signatures().sign(vote, around.question().epoch(), liar));
    }
}
