package io.murmur.sidecar.feature.event;

import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.proof.Question;
import java.util.List;

/** The questions on which an agent may vote: as a named voter, or in a census. Called from several threads. */
public interface QuestionSource {
    /** Returns the value of a handler's field {@code electorate}: {@code voters} or {@code census}. */
    String electorate();

    /** Returns the open questions on which this agent may vote and has not, most urgent first. Must not block. */
    List<Unanswered> unanswered();

    /**
     * Casts this agent's ballot, and waits until it is durable.
     *
     * @param choice its position in the question, from 1
     */
    VoteOutcome vote(Hash question, int choice);

    /**
     * An open question.
     *
     * @param author the id of the agent that asked
     */
    record Unanswered(Hash id, Question question, long author) {}
}
