package io.murmur.ledger.backup;

import io.murmur.ledger.api.LedgerValue;
import io.murmur.ledger.format.RecordFormat;
import java.util.List;

/** One frame of a backup file. New cases go last. */
public sealed interface BackupFrame {
    RecordFormat<BackupFrame> FORMAT = new RecordFormat<>(BackupFrame.class);

    /** The first frame. The time is that of a wall clock, and only informs. */
    record Origin(String ledger, int shards, long epochMillis) implements BackupFrame {}

    /** Keys and records of state machines, with their versions. */
    record Rows(List<LedgerValue> rows) implements BackupFrame {}

    /** The last frame, before the checksum. No shard had given out a version or fencing token above {@code counter}. */
    record End(long counter) implements BackupFrame {}

    /** Takes the place of the rest if the agent cannot finish. */
    record Aborted(String why) implements BackupFrame {}
}
