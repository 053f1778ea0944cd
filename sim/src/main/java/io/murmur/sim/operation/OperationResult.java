package io.murmur.sim.operation;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;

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
@JsonPropertyOrder({"kind", "what", "round", "agent", "verdict", "millis"})
public record OperationResult(
        String kind,
        String what,
        long round,
        int agent,
        Verdict verdict,
        @JsonIgnore long nanos,
        long datagrams,
        @JsonProperty("datagramsShared") boolean shared,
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

    @JsonProperty
    public double millis() {
        return nanos / 1e6;
    }
}
