package io.murmur.client;

/**
 * Thrown when a write was not confirmed by enough agents in time. The write is not rolled back and continues to spread.
 * It is safe to retry.
 */
public final class TooFewCopiesException extends MurmurException {
    private static final long serialVersionUID = 1;

    /** The problem kind in the API's response. */
    static final String KIND = "copies";

    private final int copies;

    TooFewCopiesException(int status, String message, int copies) {
        super(KIND, status, message, null);
        this.copies = copies;
    }

    /** Returns the number of agents that are known to have the entry, including this one. */
    public int copies() {
        return copies;
    }
}
