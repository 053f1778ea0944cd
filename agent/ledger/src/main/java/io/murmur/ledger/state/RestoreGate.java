package io.murmur.ledger.state;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerValue;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A shard's side of a restore. The shard serves no keys meanwhile, so that no client sees a partial restore. */
final class RestoreGate {
    private final ShardRows rows;
    private final TransactionTable transactions;
    private final ChangeFeed feed;
    private final long bytesMax;
    private SnapshotPiece.@Nullable Restoring running;
    private long finished;

    RestoreGate(ShardRows rows, TransactionTable transactions, ChangeFeed feed, long bytesMax) {
        this.rows = rows;
        this.transactions = transactions;
        this.feed = feed;
        this.bytesMax = bytesMax;
    }

    /** Applies a step. Returns false if the shard is in use and the restore may not replace its content. */
    boolean apply(long id, RestoreStep step, boolean hasSessions) {
        switch (step) {
            case RestoreStep.Close(boolean replace) -> {
                if (!replace && (hasSessions || running != null || rows.size() + transactions.size() > 0)) {
                    return false;
                }
                running = new SnapshotPiece.Restoring(id, running == null ? 0 : running.version());
            }
            case RestoreStep.Cancel _ -> running = version(id) == 0 ? null : running;
            case RestoreStep.Clear(long version) -> {
                running = new SnapshotPiece.Restoring(id, Math.max(version, version(id)));
                transactions.all().forEach(open -> transactions.finish(open.id(), false));
                rows.clear();
                feed.skip();
            }
            case RestoreStep.Load(List<LedgerValue> loaded) -> load(loaded, version(id));
            case RestoreStep.Reopen _ -> {
                StepRules.require(version(id) != 0, "this restore has not begun");
                running = null;
                finished++;
                feed.skip();
            }
        }
        return true;
    }

    private void load(List<LedgerValue> loaded, long version) {
        StepRules.require(version != 0, "this restore has not begun");
        long available = bytesMax - rows.bytes();
        // The weight bounds the growth, and needs no lookup.
        if (ShardRows.weight(loaded) > available && rows.growth(loaded) > available) {
            throw new LedgerException(LedgerException.Reason.FULL, "a shard may hold " + bytesMax + " bytes");
        }
        loaded.forEach(row -> rows.write(new LedgerValue(row.key(), row.value(), version)));
    }

    private long version(long id) {
        if (running == null || running.id() != id) {
            throw new LedgerException(
                    LedgerException.Reason.INVALID, "this restore has ended, or a later one has taken its place");
        }
        return running.version();
    }

    void requireOpen() {
        if (running != null) {
            throw new LedgerException(LedgerException.Reason.UNAVAILABLE, ShardState.RESTORING);
        }
    }

    Optional<SnapshotPiece.Restoring> running() {
        return Optional.ofNullable(running);
    }

    void resume(SnapshotPiece.Restoring restoring) {
        running = restoring;
    }

    long finished() {
        return finished;
    }
}
