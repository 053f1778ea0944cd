package io.murmur.hierarchical.query.gather;

import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.protocol.wire.Bytes;

/** A message of a gather. Its number is chosen by the requester, and ties the responses to the request. */
sealed interface GatherMessage {
    /** The maximum size of an encoded query. */
    int QUERY_BYTES_MAX = 900;

    /** The size of every part of an answer but the last. */
    int PART_BYTES = 1_024;

    /** The maximum number of parts, so that a set of them fits into a long. */
    int PARTS_MAX = Long.SIZE;

    /** The longest time that an agent works on a request. */
    int WITHIN_MILLIS_MAX = 60_000;

    long number();

    /**
     * Asks for the answer of a share. Repeating it polls for the answer.
     *
     * @param withinMillis when the receiver must respond with what it has
     * @param bytes the size to which the receiver should trim its answer
     * @param received the parts that the requester has, as bits
     */
    record Request(long number, Subtree share, int withinMillis, int bytes, long received, GatherQuery<?> query)
            implements GatherMessage {}

    /** Responds to a request without an answer. */
    record Progress(long number, Stage stage) implements GatherMessage {}

    /** The order of the constants is part of the wire format. */
    enum Stage {
        /** The receiver is waiting for others. */
        WORKING,
        /** The receiver is not in that group or unit, or does not know its groups. */
        REFUSED,
        /** The receiver runs too many gathers. */
        BUSY
    }

    /** One part of an encoded coverage and answer. */
    record Part(long number, int index, int count, Bytes bytes) implements GatherMessage {}
}
