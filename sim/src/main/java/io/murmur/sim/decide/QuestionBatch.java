package io.murmur.sim.decide;

/**
 * Questions that one agent asks at a fixed rate. An agent that is down or over its quota skips a question.
 *
 * @param author the agent's index
 * @param atNanos the time of the first question
 * @param everyNanos the interval between questions
 * @param untilNanos how long each is open
 * @param answerAfterNanos the delay before the voters answer
 * @param cancelAfterNanos the delay before the author cancels each; {@link #NEVER} if it does not
 */
public record QuestionBatch(
        int author,
        long atNanos,
        int count,
        long everyNanos,
        long untilNanos,
        Answers answers,
        long answerAfterNanos,
        long cancelAfterNanos) {
    /** For a question that is not cancelled. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Outlasts a run, so that only a quorum of answers can close the question. */
    public static final long LONG_NANOS = 6 * 3_600 * Timeline.SECOND;

    /** How the voters answer. */
    public enum Answers {
        /** All accept. */
        ACCEPT,
        /** Half accept and half reject. */
        SPLIT,
        /** No voter answers. */
        NONE
    }

    /** Returns one question that all voters accept. */
    static QuestionBatch accepted(int author, long atNanos, long answerAfterNanos) {
        return new QuestionBatch(author, atNanos, 1, 0, LONG_NANOS, Answers.ACCEPT, answerAfterNanos, NEVER);
    }

    /** Returns questions that no voter answers. */
    static QuestionBatch unanswered(int author, long atNanos, int count, long everyNanos, long untilNanos) {
        return new QuestionBatch(author, atNanos, count, everyNanos, untilNanos, Answers.NONE, 0, NEVER);
    }

    /** Returns when the last question becomes ripe. */
    long dueNanos() {
        long answeredNanos = answers == Answers.ACCEPT ? answerAfterNanos : NEVER;
        return atNanos + (count - 1) * everyNanos + Math.min(untilNanos, Math.min(answeredNanos, cancelAfterNanos));
    }
}
