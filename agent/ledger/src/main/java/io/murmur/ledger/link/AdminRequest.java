package io.murmur.ledger.link;

import java.util.List;

/** What backups, restores and erasures ask of a replica. New cases go last. Older releases answer none of them. */
public sealed interface AdminRequest {

    /** Asks whether the agent knows these requests, and the log entries of a restore. */
    record Probe() implements AdminRequest {}

    /** Asks a leader for its members and its progress. */
    record Describe() implements AdminRequest {}

    /**
     * Asks a leader to hold back its responses and to keep a cut of its rows.
     *
     * @param records whether the cut has all rows; if not, it has the keys with the prefix
     */
    record Hold(long cut, boolean records, String prefix) implements AdminRequest {}

    /** Ends a hold, and names the open transactions that have committed. It is done only if the hold had no gap. */
    record Resume(long cut, List<Long> committed) implements AdminRequest {}

    record ReadCut(long cut, String after, int limit, int bytes) implements AdminRequest {}

    record DropCut(long cut) implements AdminRequest {}

    /** Asks a replica to erase the values that were deleted up to an index. It is repeated until it is done. */
    record Erase(long index) implements AdminRequest {}
}
