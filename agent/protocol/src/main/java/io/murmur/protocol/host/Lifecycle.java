package io.murmur.protocol.host;

/** The lifecycle states of an agent. */
public enum Lifecycle {
    /** The agent has not started. */
    NEW,
    /** The agent is contacting its seeds. */
    JOINING,
    /** The agent is a member. */
    READY,
    /** The agent neither sends to members nor handles their datagrams, because an older agent has the same identity. */
    SILENT,
    /** The agent is announcing its departure. */
    LEAVING,
    /** The agent has left, and ignores all input. */
    LEFT;

    /** Returns whether the agent is leaving or has left. It then rejects writes, and does not count itself as live. */
    public boolean leaving() {
        return this == LEAVING || this == LEFT;
    }
}
