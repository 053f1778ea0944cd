package io.murmur.hierarchical.voting.agreement;

/** What a voter waits for in a round. */
public enum Step {
    /** The proposal. */
    PROPOSE,
    /** A quorum of prevotes. */
    PREVOTE,
    /** A quorum of precommits. */
    PRECOMMIT
}
