package io.murmur.voting.agreement;

/** The step of a round that a voter is in. */
public enum Step {
    /** Waiting for the proposal. */
    PROPOSE,
    /** Waiting for a quorum of prevotes. */
    PREVOTE,
    /** Waiting for a quorum of precommits. */
    PRECOMMIT
}
