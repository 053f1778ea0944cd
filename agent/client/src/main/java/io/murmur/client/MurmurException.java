package io.murmur.client;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a call fails. The message is human-readable, and {@link #kind} is for programs. The failures that
 * applications most often handle have subclasses.
 */
public class MurmurException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private static final int TOO_MANY_REQUESTS = 429;
    private static final int UNAVAILABLE = 503;

    private final String kind;
    private final int status;

    MurmurException(String kind, int status, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.status = status;
    }

    /** Creates the exception for an interrupted call, and restores the thread's interrupt status. */
    static MurmurException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new MurmurException("interrupted", 0, "interrupted while waiting for the agent", cause);
    }

    static MurmurException partial(SwarmCoverage coverage) {
        String message = "the answer covers only " + coverage.agents() + " agents (" + coverage.reason() + ")";
        return new MurmurException("partial", UNAVAILABLE, message, null);
    }

    /**
     * Returns the kind of problem, such as {@code full}, as listed in the HTTP API reference. The client adds
     * {@code unreachable} if the agent did not respond, {@code interrupted} if the calling thread was interrupted, and
     * {@code answer} if the response did not come from an agent. Later releases may add kinds.
     */
    public final String kind() {
        return kind;
    }

    /** Returns whether a retry may succeed, because the agent is busy or unavailable. */
    public boolean isTemporary() {
        return status == TOO_MANY_REQUESTS || status == UNAVAILABLE;
    }
}
