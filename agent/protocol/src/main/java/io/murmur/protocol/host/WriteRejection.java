package io.murmur.protocol.host;

/** Why a write was rejected. */
public enum WriteRejection {
    /** The key is empty or too long. */
    KEY_SIZE,
    /** The key is owned, and this agent is not one of its writers. */
    KEY_OWNER,
    /** The value is too long. */
    VALUE_SIZE,
    /** The state has reached the capacity. */
    FULL,
    /** Too many earlier writes are still unsent. The caller should retry shortly. */
    BUSY,
    /** The agent is leaving or has left. */
    LEAVING,
    /** The local clock is so far behind that peers would ignore the entry. */
    CLOCK,
    /** An older agent uses the same identity. */
    IDENTITY
}
