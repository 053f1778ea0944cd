package io.murmur.sidecar.host.node;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.Addresses;

/** Raises {@link Trouble#IDENTITY} while another agent uses this agent's key pair. */
final class IdentityTrouble implements Observer {
    private static final String REMEDY =
            "; a data directory or disk image was copied: stop one of the two, or start it once with --new-identity";

    private final Troubles troubles;
    private Runnable onGone = () -> {};

    IdentityTrouble(Troubles troubles) {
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
            troubles.raise(Trouble.IDENTITY, problem + effect + REMEDY);
        } else if (event instanceof Event.DuplicateGone) {
            troubles.clear(Trouble.IDENTITY, "the agent with the same identity is gone");
            onGone.run();
        }
    }
}
