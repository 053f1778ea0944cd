package io.murmur.hierarchical.query.gather;

/** The result of a gather. There always is one: at worst it covers the agent's own group. */
public record Gathered<A>(A answer, Coverage coverage, Outcome outcome, long durationNanos) {
    /** How a gather ended. The constants' names are exported in the API and in telemetry. */
    public enum Outcome {
        /** The answer covers the whole swarm. */
        WHOLE,
        /** Some groups or agents are missing, or the tree is changing. */
        PARTIAL,
        /** The top did not respond in time, so the answer covers a lower unit or the agent's group. */
        CUT_OFF,
        /** Too many gathers are running, so the answer covers the agent's group. */
        THROTTLED,
        /** The query does not fit into a datagram, so the answer covers the agent's group. */
        TOO_LARGE
    }

    public boolean partial() {
        return outcome != Outcome.WHOLE;
    }
}
