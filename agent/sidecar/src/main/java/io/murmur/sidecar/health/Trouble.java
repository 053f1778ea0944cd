package io.murmur.sidecar.health;

/** A kind of trouble that a running agent can be in. An agent is in each of them at most once at a time. */
public enum Trouble {
    /** What the agent holds does not reach its disk. */
    STORE(true),
    /** The agent's clock and the clocks of the other members differ too much. */
    CLOCK(false),
    /** Another agent speaks with this agent's key. One of the two is silent, and its stage of life says that it is not ready. */
    IDENTITY(true),
    /** The agent's memory is nearly used up. */
    MEMORY(true),
    /** Datagrams arrive that none of the agent's keys opens. */
    KEY(true),
    /** No seed of the agent has answered yet. */
    SEEDS(true),
    /** Others are told to send to an address from which the agent does not reach its seeds. */
    ADDRESS(true),
    /** The receiver of the agent's signals does not take them. */
    TELEMETRY(true),
    /** The file with the agent's passport holds none that is valid for it now. */
    PASSPORT(true),
    /** The file with the tokens of the API has a fault. */
    TOKENS(true),
    /** The API's certificate ends soon, or its files have a fault. */
    CERTIFICATE(true),
    /** The ledger is not founded, or a shard lacks a leader, a member or room. Gossip goes on without it. */
    LEDGER(true),
    /** The record of changes cannot be written. */
    AUDIT(true),
    /** The voters cannot decide. Gossip and the ledger go on without them. */
    QUORUM(true);

    private final boolean ready;

    Trouble(boolean ready) {
        this.ready = ready;
    }

    /** Whether an agent in this trouble can still do what its application asks of it. */
    public boolean ready() {
        return ready;
    }
}
