package io.murmur.hierarchical.voting.chain;

import io.murmur.hierarchical.voting.agreement.QuestionResult;
import io.murmur.hierarchical.voting.proof.Evidence;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;

/** What an agent does to decide with others, as its host observes it. */
public sealed interface DecisionEvent extends Event.Extended {
    /**
     * The agent learnt of an epoch, and counts votes by it from now on.
     *
     * @param voters how many have a vote
     * @param isVoter whether this agent has one
     * @param wasVoter whether it had one in the epoch before
     */
    record EpochBegan(int number, int voters, boolean isVoter, boolean wasVoter) implements DecisionEvent {}

    /** The agent learnt of a question. */
    record Asked(Hash question, long author) implements DecisionEvent {}

    /** This agent voted. */
    record Voted(Hash question, int choice) implements DecisionEvent {}

    /** A question has its result. */
    record Decided(QuestionResult result, long height, int round) implements DecisionEvent {}

    /**
     * This agent agreed with other voters on a block.
     *
     * @param durationNanos since it took part
     */
    record Agreed(long height, int round, long durationNanos) implements DecisionEvent {}

    /** A round of an agreement ended without a decision. */
    record RoundFailed(long height, int round) implements DecisionEvent {}

    /**
     * The agent learnt of evidence against a voter.
     *
     * @param voter the id of that agent
     */
    record Contradicted(Evidence.Lie lie, long voter) implements DecisionEvent {}

    /** A message was refused and changed nothing. */
    record Refused(long from, Reason reason) implements DecisionEvent {}

    /** Why a message is refused. */
    enum Reason {
        /** The bytes are not a message. */
        MALFORMED,
        /** The signature is not that of the voter that the message names. */
        FORGED,
        /** The message names a voter that there is not. */
        STRANGER
    }
}
