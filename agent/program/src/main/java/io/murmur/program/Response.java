package io.murmur.program;

/**
 * How one of this agent's calls ended.
 *
 * @param call the number that {@link Context#call} returned
 * @param from the peer that the outcome is about
 * @param body the response, or the reason for a failure; may be empty
 */
public record Response(long call, Peer from, Outcome outcome, String body) {
    /** What became of a call. */
    public enum Outcome {
        /** The peer responded. */
        OK,
        /** The call ran and failed. */
        FAILED,
        /** Not started: the peer takes no more calls at once. */
        BUSY,
        /** Not started: the peer's program serves no calls. */
        NOT_SERVED,
        /** Never occurs. */
        UNSUPPORTED,
        /** Not started: the peer did not respond. */
        UNREACHABLE,
        /** Not started: this agent has too many open calls, or too many bytes in them. */
        OVERLOADED,
        /** May have run: the peer died, or stopped responding. */
        UNKNOWN,
        /** May have run: the deadline passed. */
        TIMED_OUT,
        /** May have run: this program cancelled it. */
        CANCELLED;

        /** Returns whether the call certainly did not run anywhere. */
        public boolean isNotStarted() {
            return compareTo(BUSY) >= 0 && compareTo(OVERLOADED) <= 0;
        }
    }
}
