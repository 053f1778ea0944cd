package io.murmur.sim.decide;

import io.murmur.hierarchical.voting.agreement.Decision;
import io.murmur.hierarchical.voting.agreement.Signed;
import java.util.List;

/** A Byzantine voter with a single instance. It runs the protocol, but tampers with its output for a period. */
record LiarVoice(Seat endpoint, Liars group, Deceit tampering, Surroundings context) implements SimulatedVoter.Voice {
    private boolean isActive() {
        return group.when().holds(context.time().nowNanos());
    }

    @Override
    public void say(Signed message) {
        VotersNetwork network = context.network();
        for (int other = 0; other < network.size(); other++) {
            List<Signed> outgoing = other == endpoint.voter() ? List.of() : answer(other, List.of(message));
            if (!outgoing.isEmpty()) {
                network.send(endpoint, other, voter -> voter.hear(endpoint, outgoing));
            }
        }
    }

    @Override
    public List<Signed> answer(int other, List<Signed> response) {
        return isActive() ? tampering.told(other, response) : response;
    }

    @Override
    public boolean asks() {
        return group.lies() != Lies.SILENT || !isActive();
    }

    @Override
    public void overhear(Signed message) {
        tampering.overhear(message);
    }

    @Override
    public void decided(Decision decision) {
        // the decisions of Byzantine voters are not checked
    }
}
