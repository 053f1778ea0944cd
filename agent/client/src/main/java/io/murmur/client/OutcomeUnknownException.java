package io.murmur.client;

/**
 * Thrown when a write may have been applied, or may still be, and the client could not find out. Read the state before
 * you repeat the write, or give it a condition that fails the second time. The cause is the original failure.
 */
public final class OutcomeUnknownException extends MurmurException {
    private static final long serialVersionUID = 1;

    OutcomeUnknownException(MurmurException cause) {
        super("outcome-unknown", 0, "the request may have been applied: " + cause.getMessage(), cause);
    }

    /** Returns true. */
    @Override
    public boolean mayHaveBeenApplied() {
        return true;
    }
}
