package io.murmur.ledger.raft;

import io.murmur.disk.DurableFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * A second copy of the newest entry, for a shard with one replica. The end of the log is the only part that the disk
 * keeps rewriting, and no peer can supply it. The copy is a log segment with one entry, and is never synced.
 */
final class LastEntryCopy {
    private final Path file;
    private final Path current;

    LastEntryCopy(Path directory) {
        this.file = directory.resolve("last-entry");
        this.current = directory.resolve("current");
    }

    void write(LogEntryProto entry) throws IOException {
        byte[] segment = LogSegmentFile.encode(entry);
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            // Truncating would make the next sync of the log commit the file system's journal, so it is rare.
            if (out.length() > segment.length + 4096L) {
                out.setLength(segment.length);
            }
            out.write(Arrays.copyOf(segment, Math.max(segment.length, (int) out.length())));
        }
    }

    boolean holds(TermIndex entry) throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        LogSegmentFile.Scan scan = new LogSegmentFile(file, entry.getIndex(), entry.getIndex()).scan(_ -> {});
        return scan.tail() == LogSegmentFile.Tail.CLEAN && entry.equals(scan.last());
    }

    /** Appends the copy to a log that ends just before it. */
    void appendToLog(long index) throws IOException {
        for (LogSegmentFile segment : LogSegmentFile.list(current)) {
            if (segment.isOpen()) {
                DurableFiles.rename(segment.file(), current.resolve("log_" + segment.start() + "-" + (index - 1)));
            }
        }
        DurableFiles.sync(Files.copy(file, current.resolve(LogSegmentFile.OPEN_PREFIX + index)));
        DurableFiles.sync(current);
    }
}
