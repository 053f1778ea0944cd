package io.murmur.voting.census;

import io.murmur.protocol.merkle.Hash;

/** The outcome of a request to open a census. */
public sealed interface AskOutcome {
    /** The question is durable, and is being published. */
    record Opened(Hash census) implements AskOutcome {}

    /** Nothing has changed. */
    enum Declined implements AskOutcome {
        /** The host has no such roll, or the authority did not sign it. */
        NO_ROLL,
        /** The text or the choices are beyond their limits, or the deadline is past or too far ahead. */
        INVALID_QUESTION,
        /** The agent has {@value Censuses#OPEN_PER_ASKER} open censuses. */
        TOO_MANY,
        /** The question is not durable yet. A retry within two seconds waits for the same write. */
        NOT_SAVED
    }
}
