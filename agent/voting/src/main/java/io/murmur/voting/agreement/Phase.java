package io.murmur.voting.agreement;

/** The type of a vote. */
public enum Phase {
    /** The voter would accept the block in this round. */
    PREVOTE,
    /** The voter saw a quorum of prevotes for the block in this round, and is locked on it. */
    PRECOMMIT
}
