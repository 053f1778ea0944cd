package io.murmur.protocol.call;

/** How a call ended. The first five are a callee's responses, and their ordinals are the codes on the wire. */
public enum CallOutcome {
    /** The callee responded. */
    OK,
    /** The call ran and failed. The body says why. */
    FAILED,
    /** Not started: the callee takes no more calls at once. */
    BUSY,
    /** Not started: nothing at the callee serves it. The body may say why. */
    NOT_SERVED,
    /** The callee or its worker died, or stopped responding. The call may have run. */
    UNKNOWN,
    /** Not started: the callee did not respond. */
    UNREACHABLE,
    /** Not started: the caller has too many open calls, or too many bytes in them. */
    OVERLOADED,
    /** The deadline passed, and the call is cancelled. It may have run. */
    TIMED_OUT,
    /** The caller cancelled it. It may have run. */
    CANCELLED;

    /** Returns whether the call certainly did not run anywhere. */
    public boolean isNotStarted() {
        return switch (this) {
            case BUSY, NOT_SERVED, UNREACHABLE, OVERLOADED -> true;
            case OK, FAILED, UNKNOWN, TIMED_OUT, CANCELLED -> false;
        };
    }

    boolean isResponse() {
        return compareTo(UNKNOWN) <= 0;
    }
}
