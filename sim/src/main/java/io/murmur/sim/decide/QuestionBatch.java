package io.murmur.sim.decide;

/**
 * Questions that one agent asks at a fixed rate. An agent that is down, or has no room, skips a question.
 *
 * @param author the index of the agent
 * @param atNanos when it asks the first one
 * @param everyNanos the time between two of them
 * @param untilNanos how long each one is open
 * @param answerAfterNanos how long the voters wait before they answer
 * @param cancelAfterNanos when the author cancels each one; {@link #NEVER} if it does not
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

    /** What the voters answer. */
    public enum Answers {
        /** All accept. */
        ACCEPT,
        /** Half accept and half reject. */
        SPLIT,
        /** Nobody answers. */
        NONE
    }

    /** Returns one question that all voters accept. */
    static QuestionBatch accepted(int author, long atNanos, long answerAfterNanos) {
        return new QuestionBatch(author, atNanos, 1, 0, LONG_NANOS, Answers.ACCEPT, answerAfterNanos, NEVER);
    }

    /** Returns questions that nobody answers. */
    static QuestionBatch unanswered(int author, long atNanos, int count, long everyNanos, long untilNanos) {
        return new QuestionBatch(author, atNanos, count, everyNanos, untilNanos, Answers.NONE, 0, NEVER);
    }

    /** Returns when the voters have all that they need to close the last question. */
    long dueNanos() {
        long answeredNanos = answers == Answers.ACCEPT ? answerAfterNanos : NEVER;
        return atNanos + (count - 1) * everyNanos + Math.min(untilNanos, Math.min(answeredNanos, cancelAfterNanos));
    }
}
