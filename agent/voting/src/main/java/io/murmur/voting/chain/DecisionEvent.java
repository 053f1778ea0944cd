package io.murmur.voting.chain;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.proof.Evidence;

/** A voting event that an agent reports to its host. */
public sealed interface DecisionEvent extends Event.Extended {
    /**
     * The agent entered an epoch.
     *
     * @param voters the number of voters with a vote
     * @param isVoter whether this agent has a vote
     * @param wasVoter whether it had one in the previous epoch
     */
    record EpochStarted(int number, int voters, boolean isVoter, boolean wasVoter) implements DecisionEvent {}

    /** The agent opened a question. */
    record Asked(Hash question, long author) implements DecisionEvent {}

    /** The agent cast a ballot. */
    record Voted(Hash question, int choice) implements DecisionEvent {}

    /** The agent learned a question's result. */
    record Decided(QuestionResult result, long height, int round) implements DecisionEvent {}

    /**
     * The agent decided a block as a voter.
     *
     * @param durationNanos the time since it joined the agreement
     */
    record Agreed(long height, int round, long durationNanos) implements DecisionEvent {}

    /** A round ended without a decision. */
    record RoundFailed(long height, int round) implements DecisionEvent {}

    /**
     * The agent learned of evidence against a voter.
     *
     * @param voter that voter's agent id
     */
    record Equivocated(Evidence.Kind kind, long voter) implements DecisionEvent {}

    /** The agent made or checked a post-quantum countersignature. */
    record Countersigned(Step step) implements DecisionEvent {

        /** What it did with the countersignature. */
        public enum Step {
            SIGNED,
            VERIFIED,
            REJECTED
        }
    }

    /** The agent rejected a message, which had no effect. */
    record Rejected(long from, Reason reason) implements DecisionEvent {}

    /** Why a message was rejected. */
    enum Reason {
        /** The message cannot be decoded, or names a choice that does not exist. */
        MALFORMED,
        /** The signature does not match the voter that the message names. */
        FORGED,
        /** The message names a voter outside the voter set. */
        STRANGER
    }
}
