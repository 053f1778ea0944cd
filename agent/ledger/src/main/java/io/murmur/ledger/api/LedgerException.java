package io.murmur.ledger.api;

import static java.util.Objects.requireNonNull;

/** A request that failed. Only after {@link Reason#OUTCOME_UNKNOWN} may it have had an effect. */
public final class LedgerException extends RuntimeException {

    /** Why a request failed. The order is part of the format. */
    public enum Reason {
        /** The request is malformed, or beyond a limit. */
        INVALID,
        /** No leader took the request before its deadline. */
        UNAVAILABLE,
        /** The write was sent and not answered. It may have been applied, or may still be. */
        OUTCOME_UNKNOWN,
        /** Too many requests wait, or transactions held a key until the deadline. */
        BUSY,
        /** The shard holds as much as it may. */
        FULL,
        /** The session has ended. */
        NO_SESSION,
        /** The changes after a cursor are no longer kept. */
        COMPACTED
    }

    private final Reason reason;

    public LedgerException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    /** Returns the ledger's error inside what a future threw. Any other error leaves the outcome unknown. */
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
