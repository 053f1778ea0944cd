package io.murmur.ledger.backup;

import io.murmur.ledger.api.LedgerValue;
import io.murmur.ledger.format.RecordFormat;
import java.util.List;

/** One frame of a backup file. New cases go last. */
public sealed interface BackupFrame {
    RecordFormat<BackupFrame> FORMAT = new RecordFormat<>(BackupFrame.class);

    /** The first frame. The wall-clock time is informational. */
    record Origin(String ledger, int shards, long epochMillis) implements BackupFrame {}

    /** Keys and state machine records, with their versions. */
    record Rows(List<LedgerValue> rows) implements BackupFrame {}

    /** The last frame before the checksum. No shard had issued a version or fencing token above {@code counter}. */
    record End(long counter) implements BackupFrame {}

    /** Replaces the remaining frames if the agent cannot finish the backup. */
    record Aborted(String why) implements BackupFrame {}
}
