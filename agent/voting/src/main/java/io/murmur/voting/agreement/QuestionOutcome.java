package io.murmur.voting.agreement;

import org.jspecify.annotations.Nullable;

/** How a question was closed. */
public enum QuestionOutcome {
    /** A quorum made the same choice. */
    DECIDED(1),
    /** The deadline passed before any choice had a quorum. */
    NO_QUORUM(2),
    /** The author cancelled it. */
    CANCELLED(3);

    private final int code;

    QuestionOutcome(int code) {
        this.code = code;
    }

    /** Returns the code that a block stores. */
    int code() {
        return code;
    }

    /** Returns the outcome with a code; null if the code is unknown. */
    static @Nullable QuestionOutcome of(int code) {
        for (QuestionOutcome outcome : values()) {
            if (outcome.code == code) {
                return outcome;
            }
        }
        return null;
    }
}
