package io.murmur.ledger.api;

import io.murmur.protocol.wire.Bytes;
import java.util.List;

/** The services that the ledger needs from its agent. Implementations must be thread-safe and must not block. */
public interface LedgerSwarm {

    /**
     * An agent and its encoded member record, {@code card}.
     *
     * @param alive false once the swarm reports it dead or departed; a suspect counts as alive
     */
    record Announced(String name, boolean alive, Bytes card) {}

    /** Publishes this agent's member record (about 100 bytes). Called again until {@link #agents} returns it. */
    void announce(Bytes card);

    /** Returns the agents that have a member record, including this one. Called four times a second. */
    List<Announced> agents();

    /**
     * Returns the swarm's secrets. New connections authenticate with the first and accept any. If the list is empty
     * when the ledger starts, its traffic is neither encrypted nor authenticated.
     */
    List<Bytes> secrets();

    /** Returns what decides which of the secrets' holders may connect. */
    default LedgerIdentity identity() {
        return LedgerIdentity.NONE;
    }

    /** Receives an event for logs and telemetry. */
    void observe(LedgerEvent event);

    /** Returns the heap that this process's objects take for each byte that they take on a JVM. */
    default double objectScale() {
        return 1;
    }
}
