package io.murmur.voting.census;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.census.proof.CensusQuestion;

/** An observable event of a census. */
public sealed interface CensusEvent extends Event.Extended {
    /** The agent has a place in an open census, and has not voted. Emitted once in each run of the agent. */
    record Asked(Hash census, CensusQuestion question) implements CensusEvent {}

    /** A census that was open at this agent has closed. If the asker is overdue, a later event may correct this one. */
    record Closed(Hash census, CensusQuestion question, CensusResult result) implements CensusEvent {}

    /** The agent has cast its ballot for a traced caller. */
    record Voted(Hash census) implements CensusEvent {}

    /** A message or an entry was rejected. */
    record Rejected(long sender, Reason reason) implements CensusEvent {}

    /** Why something was rejected. */
    enum Reason {
        MALFORMED,
        /** A roll, place, ballot, sum or receipt has an invalid signature. */
        SIGNATURE,
        /** Too many censuses are open, or too many ballots or sums are waiting. */
        LIMIT
    }
}
