package io.murmur.hierarchical.voting.agreement;

import org.jspecify.annotations.Nullable;

/** How a question ended. */
public enum QuestionOutcome {
    /** Voters with a quorum of the weight chose the same. */
    DECIDED(1),
    /** Its end came before any choice had a quorum. */
    NO_QUORUM(2),
    /** Its author took it back. */
    CANCELLED(3);

    private final int code;

    QuestionOutcome(int code) {
        this.code = code;
    }

    /** Returns its number in a block. */
    int code() {
        return code;
    }

    /** Returns the outcome with this number in a block; null if there is none. */
    static @Nullable QuestionOutcome of(int code) {
        for (QuestionOutcome outcome : values()) {
            if (outcome.code == code) {
                return outcome;
            }
        }
        return null;
    }
}
