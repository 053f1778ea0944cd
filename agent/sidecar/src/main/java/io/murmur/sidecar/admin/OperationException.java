package io.murmur.sidecar.admin;

/** Tells an operator why a running agent does not do what it was asked. Nothing was changed. */
public final class OperationException extends Exception {
    private final Reason reason;

    /** Why an agent does not do it. */
    public enum Reason {
        /** The configuration or the keys that it names are wrong. */
        CONFIGURATION,
        /** The agent cannot change the file with its keys. */
        KEY_FILE,
        /** No agent has a key with this number. */
        UNKNOWN_KEY,
        /** The agent takes no writes now. */
        BUSY,
        /** Other agents would be cut off. */
        CUT
    }

    OperationException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
