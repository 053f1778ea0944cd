package io.murmur.ledger.state;

import io.murmur.ledger.api.LedgerValue;
import io.murmur.ledger.format.RecordFormat;
import java.util.List;

/** One frame of a snapshot. The head comes first. */
public sealed interface SnapshotPiece {
    RecordFormat<SnapshotPiece> FORMAT = new RecordFormat<>(SnapshotPiece.class);

    /** Everything but the rows and the feed. */
    record Head(
            ShardClock clock,
            long counter,
            long forgotten,
            List<Receipts.Receipt> receipts,
            List<OpenTransaction> transactions,
            List<SessionTable.Timed> sessions,
            List<LockTable.Ticket> tickets)
            implements SnapshotPiece {}

    record Rows(List<LedgerValue> rows) implements SnapshotPiece {}

    record Changes(List<LedgerValue> changes) implements SnapshotPiece {}

    /**
     * Present only during a restore.
     *
     * @param version the version of the restored rows; 0 until the shard has been cleared
     */
    record Restoring(long id, long version) implements SnapshotPiece {}
}
