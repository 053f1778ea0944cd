package io.murmur.ledger.api;

import static java.util.Objects.requireNonNull;

/** A failed request. It had no effect unless the reason is {@link Reason#OUTCOME_UNKNOWN}. */
public final class LedgerException extends RuntimeException {

    /** Why a request failed. The order is part of the format. */
    public enum Reason {
        /** The request is malformed or exceeds a limit. */
        INVALID,
        /** No leader accepted the request before its deadline. */
        UNAVAILABLE,
        /** The write was sent, but no response arrived. It may have been applied, or may still be. */
        OUTCOME_UNKNOWN,
        /** Too many requests are queued, or transactions held a key until the deadline. */
        BUSY,
        /** The shard is at capacity. */
        FULL,
        /** The session is closed, expired or revoked. */
        NO_SESSION,
        /** The changes after a cursor have been discarded. */
        COMPACTED
    }

    private final Reason reason;

    public LedgerException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    /** Extracts the ledger's error from a future's failure. Any other error maps to {@code OUTCOME_UNKNOWN}. */
    public static LedgerException of(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof LedgerException known) {
                return known;
            }
        }
        return new LedgerException(Reason.OUTCOME_UNKNOWN, thrown.toString());
    }

    public Reason reason() {
        return reason;
    }

    @Override
    public String getMessage() {
        return requireNonNull(super.getMessage());
    }
}
