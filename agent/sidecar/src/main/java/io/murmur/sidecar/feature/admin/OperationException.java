package io.murmur.sidecar.feature.admin;

/** Thrown when an agent rejects an operator's request. Nothing has changed. */
public final class OperationException extends Exception {
    private final Reason reason;

    /** Why the request was rejected. */
    public enum Reason {
        /** The configuration or its keys are invalid. */
        CONFIGURATION,
        /** The agent cannot update its key file. */
        KEY_FILE,
        /** The agent has no key with this number. */
        UNKNOWN_KEY,
        /** The agent cannot accept writes at present. */
        BUSY,
        /** The change would cut off other agents. */
        CUT,
        /** The authority has not permitted this agent to change the keys. */
        PERMIT
    }

    OperationException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
