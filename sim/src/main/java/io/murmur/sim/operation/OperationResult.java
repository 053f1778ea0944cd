package io.murmur.sim.operation;

/**
 * One run of an operation, or one change that a watch saw.
 *
 * @param kind the operation's kind, or {@code gone} or {@code group-gone} for a crashed instance that left a watch
 * @param what its parameters, in words
 * @param round the round before which it started
 * @param agent the index of the agent that asked or watched
 * @param nanos its simulated time
 * @param datagrams the datagrams of its protocol while it ran
 * @param shared whether others ran at the same time, so that the datagrams are only an equal share of all theirs
 * @param answer the answer and whom it covers, in words
 */
public record OperationResult(
        String kind,
        String what,
        long round,
        int agent,
        Verdict verdict,
        long nanos,
        long datagrams,
        boolean shared,
        String answer) {
    /** How an answer compares with the truth. The constants' names are values in the JSON result. */
    public enum Verdict {
        /** It is called whole, and equals the truth. */
        EXACT,
        /** It is called whole, and differs from the truth only by changes that are too recent to be known. */
        STALE,
        /** It is marked as partial. */
        PARTIAL,
        /** It is called whole, and is not. */
        WRONG,
        /** There was no answer when the run ended. */
        UNFINISHED,
        /** Its agent stopped, or was not running. */
        ABANDONED
    }
}
