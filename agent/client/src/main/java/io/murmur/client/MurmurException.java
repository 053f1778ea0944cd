package io.murmur.client;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a call fails. The message is human-readable, and {@link #kind} is for programs. The failures that
 * applications most often handle have subclasses.
 */
public class MurmurException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private static final int TOO_MANY_REQUESTS = 429;
    private static final int UNAVAILABLE = 503;

    /** The server errors with which an agent refuses a request before it changes anything. */
    private static final Set<String> REFUSALS = Set.of(
            "callee-unreachable",
            "clock",
            "countersignatures",
            "elsewhere",
            "full",
            "identity",
            "incomplete",
            "joining",
            "leaving",
            "no-gateway",
            "no-instance",
            "no-quorum",
            "not-admitted",
            "partial",
            "quota",
            "signers",
            "uncounted",
            "version");

    private final String kind;
    private final int status;

    /** The response's {@code Retry-After}, or 0. */
    long retryAfterMillis;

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

    static MurmurException partial(int agents, String reason) {
        String message = "the answer covers only " + agents + " agents (" + reason + ")";
        return new MurmurException("partial", UNAVAILABLE, message, null);
    }

    /**
     * Returns the kind of problem, such as {@code full}, as listed in the HTTP API reference. The client adds
     * {@code unreachable} if the agent did not respond, {@code interrupted} if the calling thread was interrupted,
     * {@code answer} if the response did not come from an agent, and {@code lock-lost}. Later releases may add kinds.
     */
    public final String kind() {
        return kind;
    }

    /** Returns whether a retry may succeed, because the agent is busy or unavailable. */
    public boolean isTemporary() {
        return status == TOO_MANY_REQUESTS || status == UNAVAILABLE;
    }

    /** Returns whether a write that failed with this exception may have been applied nevertheless. */
    public boolean mayHaveBeenApplied() {
        return switch (kind) {
            case "interrupted", "call-failed" -> true;
            case "answer" -> status < 300 || status >= 500;
            default -> status >= 500 && !REFUSALS.contains(kind);
        };
    }

    final boolean isThrottled() {
        return status == TOO_MANY_REQUESTS;
    }
}
