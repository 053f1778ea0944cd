package io.murmur.client;

/** Thrown when a lock is no longer held. Another holder may be running, so stop the work that the lock protects. */
public final class LockLostException extends MurmurException {
    private static final long serialVersionUID = 1;

    LockLostException(String lock, String reason) {
        super("lock-lost", 0, "the lock " + lock + " is lost: " + reason, null);
    }
}
