package io.murmur.hierarchical.tree.top;

/** Paces a message that is due in every report interval. A peer that never responds gets few. */
final class Backoff {
    private static final int PROMPT_ATTEMPTS = 4;
    private static final int LATER_EVERY = 30;

    private int unanswered;

    /** Counts an interval without a response, and returns whether to send in it. */
    boolean attempt() {
        return unanswered++ < PROMPT_ATTEMPTS
                || (unanswered < LATER_EVERY ? Integer.bitCount(unanswered) == 1 : unanswered % LATER_EVERY == 0);
    }

    /** Returns whether the prompt attempts have all gone unanswered. */
    boolean isSilent() {
        return unanswered > PROMPT_ATTEMPTS;
    }

    void reset() {
        unanswered = 0;
    }
}
