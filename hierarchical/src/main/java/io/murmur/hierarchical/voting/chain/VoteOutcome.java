package io.murmur.hierarchical.voting.chain;

/** What came of the wish to vote. */
public enum VoteOutcome {
    /** The ballot is kept, and on its way to the other voters. */
    CAST,
    /** The agent does not know the question, or it has a result already. */
    NO_SUCH_QUESTION,
    /** The question has no such choice. */
    NO_SUCH_CHOICE,
    /** The agent is no voter in this epoch. */
    NOT_A_VOTER,
    /** The agent has lost its vote, since it was found to lie or its passport was revoked. */
    BARRED,
    /** The agent has answered otherwise before, and answers once. */
    ANSWERED,
    /** The ballot could not be saved, so it was not sent: after a restart the agent might sign another one. */
    NOT_SAVED
}
