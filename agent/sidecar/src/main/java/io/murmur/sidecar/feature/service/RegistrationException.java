package io.murmur.sidecar.feature.service;

/** Thrown when an agent rejects a registration or deregistration. Nothing has changed. */
public final class RegistrationException extends Exception {
    private final Reason reason;

    /** Why the request was rejected. */
    public enum Reason {
        /** The check would contact another host or run a program. */
        REACH,
        /** The service is defined in the configuration file. */
        FILE,
        /** The agent already has the maximum number of services. */
        LIMIT,
        /** The name or the tags are invalid, or the instance belongs to a worker. */
        INVALID
    }

    RegistrationException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
