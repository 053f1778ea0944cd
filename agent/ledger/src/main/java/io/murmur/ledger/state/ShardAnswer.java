package io.murmur.ledger.state;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerLock;
import io.murmur.ledger.api.LedgerResult;
import io.murmur.ledger.api.LedgerSession;
import io.murmur.ledger.api.LedgerValue;
import java.util.List;

/** The result of a shard command. New cases go last. */
public sealed interface ShardAnswer {

    /** The command had no effect, and should be retried shortly. */
    record Again() implements ShardAnswer {}

    record Failed(LedgerException.Reason reason, String message) implements ShardAnswer {}

    record Ran(LedgerResult result) implements ShardAnswer {}

    record Flag(boolean value) implements ShardAnswer {}

    record Marked(long position, long nowMillis) implements ShardAnswer {}

    record Scanned(List<LedgerValue> values, boolean more, long position) implements ShardAnswer {}

    record Sessions(List<LedgerSession> sessions) implements ShardAnswer {}

    record Locked(LedgerLock lock, long position) implements ShardAnswer {}

    /** Returns the approximate encoded size. */
    default long weight() {
        return switch (this) {
            case Again _, Failed _, Flag _, Marked _ -> 16;
            case Ran ran -> ShardRows.weight(ran.result().values());
            case Scanned scanned -> ShardRows.weight(scanned.values());
            case Sessions all -> 128L * all.sessions().size();
            case Locked locked -> (locked.lock().holders().size() + 1L) * LedgerLimits.LOCK_VALUE_BYTES_MAX;
        };
    }
}
