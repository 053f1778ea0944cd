package io.murmur.ledger.link;

import java.util.List;

/** A backup, restore or erasure request to a replica. New cases go last. */
public sealed interface AdminRequest {

    /** Checks that the agent responds. */
    record Probe() implements AdminRequest {}

    /** Requests a leader's members and progress. */
    record Describe() implements AdminRequest {}

    /**
     * Makes a leader hold back its responses and retain a cut of its rows.
     *
     * @param records whether the cut has all rows; if not, it has the keys with the prefix
     */
    record Hold(long cut, boolean records, String prefix) implements AdminRequest {}

    /** Releases a hold, and lists the open transactions that have committed. Fails if the hold was interrupted. */
    record Resume(long cut, List<Long> committed) implements AdminRequest {}

    record ReadCut(long cut, String after, int limit, int bytes) implements AdminRequest {}

    record DropCut(long cut) implements AdminRequest {}

    /** Makes a replica erase the values that were deleted up to an index. Repeated until it is confirmed. */
    record Erase(long index) implements AdminRequest {}
}
