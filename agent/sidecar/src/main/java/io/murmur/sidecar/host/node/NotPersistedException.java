package io.murmur.sidecar.host.node;

/** Thrown when a write is rejected, or left unsynced, because the agent's disk fails. */
public final class NotPersistedException extends RuntimeException {
    NotPersistedException(String message) {
        super(message, null, false, false);
    }
}
