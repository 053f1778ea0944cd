package io.murmur.crdt.counter;

import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.host.WriteRejection;

/** The result of an addition to a counter. Only {@link Added} changes anything. */
public sealed interface AddOutcome {
    /** The amount was added, which gives the counter this total at the agent. */
    record Added(Total total) implements AddOutcome {}

    /** The agent has already counted an addition with this id. */
    record Repeated(Total total) implements AddOutcome {}

    /** The agent has counted an addition with this id, but with another amount. */
    record IdReused(long amount) implements AddOutcome {}

    /** The first attempt of this retry may have counted: the agent has lost its id since, or is a job and was cut off. */
    record Unknown() implements AddOutcome {}

    /** The counter has passed its deadline, and is not deleted yet. */
    record Expired() implements AddOutcome {}

    /** The name belongs to a value of another kind. */
    record WrongKind(ValueKind kind) implements AddOutcome {}

    /** The addition would exceed a limit. */
    record Exceeded(Limit limit) implements AddOutcome {}

    /** The agent accepts no write now. */
    record Rejected(WriteRejection reason) implements AddOutcome {}

    /** The limits of counters. */
    enum Limit {
        /** The range of a signed 64-bit integer. */
        RANGE,
        /** {@link CounterWriter#COUNTERS_MAX}. */
        COUNTERS,
        /** {@link CounterWriter#SHARES_MAX}. */
        SHARES
    }
}
