package io.murmur.client;

/**
 * Thrown when the condition of a write fails, usually because of a concurrent write. Nothing was changed. Read the
 * entry or key again before you retry.
 */
public final class VersionConflictException extends MurmurException {
    private static final long serialVersionUID = 1;

    /** The problem kind in the API's response. */
    static final String KIND = "precondition";

    VersionConflictException(int status, String message) {
        super(KIND, status, message, null);
    }
}
