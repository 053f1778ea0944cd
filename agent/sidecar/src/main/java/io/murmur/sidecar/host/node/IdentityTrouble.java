package io.murmur.sidecar.host.node;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.security.PassportAdvice;

/** Raises {@link Trouble#IDENTITY} while another agent uses this agent's key pair. */
final class IdentityTrouble implements Observer {
    private final String remedy;
    private final Troubles troubles;
    private Runnable onGone = () -> {};

    IdentityTrouble(Troubles troubles, PassportAdvice advice) {
        String flag = "start it once with --new-identity, and replace its passport if it has one";
        this.remedy = "; a data directory or disk image was copied. If this agent is the copy, "
                + (advice.hasJoined() ? advice.newIdentity() : flag);
        this.troubles = troubles;
    }

    /** Sets the task to run on the event loop when the duplicate disappears. Call before the agent starts. */
    void onGone(Runnable task) {
        onGone = task;
    }

    @Override
    public void event(Event event) {
        if (event instanceof Event.DuplicateDetected(Address duplicate, boolean silent)) {
            String problem = "the agent at " + Addresses.text(duplicate) + " has the same identity as this one";
            String effect = silent
                    ? " and started first, so this agent is silent and rejects writes"
                    : " and started later, so it is silent and this agent continues";
            troubles.raise(Trouble.IDENTITY, problem + effect + remedy);
        } else if (event instanceof Event.DuplicateGone) {
            troubles.clear(Trouble.IDENTITY, "the agent with the same identity is gone");
            onGone.run();
        }
    }
}
