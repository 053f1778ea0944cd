package io.murmur.hierarchical.voting.agreement;

/** What a voter thinks of a block that is proposed for the first time. */
public enum Judgement {
    ACCEPTED,
    REFUSED,
    /** Something that it builds on is missing here, such as a ballot. The voter judges again when it comes. */
    UNDECIDED;

    /** Returns what follows from two judgements of parts: a block is refused for any part, and accepted for all. */
    public Judgement and(Judgement other) {
        return this == ACCEPTED || other == REFUSED ? other : this;
    }
}
