package io.murmur.sim.decide;

import io.murmur.hierarchical.voting.agreement.Decision;
import io.murmur.hierarchical.voting.agreement.Signed;
import java.util.List;

/**
 * The voice of a liar with one life. It follows the rules, but for some time others hear something else of it.
 *
 * @param deceit what they hear then
 */
record LiarVoice(Seat seat, Liars group, Deceit deceit, Surroundings around) implements SimulatedVoter.Voice {
    private boolean lies() {
        return group.when().holds(around.time().nowNanos());
    }

    @Override
    public void say(Signed message) {
        VotersNetwork network = around.network();
        for (int other = 0; other < network.size(); other++) {
            List<Signed> told = other == seat.voter() ? List.of() : answer(other, List.of(message));
            if (!told.isEmpty()) {
                network.send(seat, other, voter -> voter.hear(seat, told));
            }
        }
    }

    @Override
    public List<Signed> answer(int other, List<Signed> answer) {
        return lies() ? deceit.told(other, answer) : answer;
    }

    @Override
    public boolean asks() {
        return group.lies() != Lies.SILENT || !lies();
    }

    @Override
    public void overhear(Signed message) {
        deceit.overhear(message);
    }

    @Override
    public void decided(Decision decision) {
        // what a liar decides counts for nobody
    }
}
