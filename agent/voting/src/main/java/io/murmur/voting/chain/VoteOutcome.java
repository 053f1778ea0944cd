package io.murmur.voting.chain;

/** The outcome of a request to cast a ballot. */
public enum VoteOutcome {
    /** The ballot is durable and is being sent to the other voters. */
    CAST,
    /** The question is unknown or already closed. */
    NO_SUCH_QUESTION,
    /** The question has no such choice. */
    NO_SUCH_CHOICE,
    /** The agent is not in the current voter set. */
    NOT_A_VOTER,
    /** The agent has lost its vote through an equivocation or a revoked passport. */
    BARRED,
    /** The agent has already made a different choice. */
    ANSWERED,
    /** The ballot could not be persisted. It was not sent, because the agent might sign another after a restart. */
    NOT_SAVED
}
