package io.murmur.ledger.api;

import io.murmur.protocol.wire.Bytes;
import java.util.List;

/** What the ledger needs of its agent. Any thread calls it, and no method may block. */
public interface LedgerSwarm {

    /**
     * An agent that has announced a card.
     *
     * @param alive false once the swarm says that it is dead or has left; a suspect is alive
     */
    record Announced(String name, boolean alive, Bytes card) {}

    /** Tells all agents this agent's card, about 100 bytes. It is repeated while {@link #agents} shows another. */
    void announce(Bytes card);

    /** Returns the agents with a card, this one included. It is asked about ten times a second. */
    List<Announced> agents();

    /**
     * Returns the swarm's secrets. New connections prove the first and accept any. If there is none when the ledger
     * starts, its traffic is neither encrypted nor authenticated.
     */
    List<Bytes> secrets();

    /** Takes an event for logs and telemetry. */
    void observe(LedgerEvent event);
}
