package io.murmur.sim.decide;

import io.murmur.voting.agreement.Decision;
import io.murmur.voting.agreement.Signed;
import java.util.List;

/** A Byzantine voter with a single instance. It runs the protocol, but tampers with its output for a period. */
record ByzantineBehaviour(VoterEndpoint endpoint, Liars group, Tampering tampering, VotingContext context)
        implements SimulatedVoter.Behaviour {
    private boolean isActive() {
        return group.when().contains(context.time().nowNanos());
    }

    @Override
    public void broadcast(Signed message) {
        VotersNetwork network = context.network();
        for (int other = 0; other < network.size(); other++) {
            List<Signed> outgoing = other == endpoint.voter() ? List.of() : respond(other, List.of(message));
            if (!outgoing.isEmpty()) {
                network.send(endpoint, other, voter -> voter.receive(endpoint, outgoing));
            }
        }
    }

    @Override
    public List<Signed> respond(int other, List<Signed> response) {
        return isActive() ? tampering.apply(other, response) : response;
    }

    @Override
    public boolean sendsRequests() {
        return group.lies() != Lies.SILENT || !isActive();
    }

    @Override
    public void observe(Signed message) {
        tampering.observe(message);
    }

    @Override
    public void onDecision(Decision decision) {
        // the decisions of Byzantine voters are not checked
    }
}
