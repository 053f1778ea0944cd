package io.murmur.voting.agreement;

/** A voter's evaluation of a newly proposed block. */
public enum Judgement {
    ACCEPTED,
    REJECTED,
    /** A ballot or other input is missing. The voter evaluates the block again when it arrives. */
    PENDING;

    /** Combines the judgements of two parts: rejected if either is, and accepted only if both are. */
    public Judgement and(Judgement other) {
        return this == ACCEPTED || other == REJECTED ? other : this;
    }
}
