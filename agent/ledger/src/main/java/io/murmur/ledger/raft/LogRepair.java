package io.murmur.ledger.raft;

import io.murmur.disk.DurableFiles;
import io.murmur.ledger.raft.LogSegmentFile.Scan;
import io.murmur.ledger.raft.LogSegmentFile.Tail;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/** A plan to reduce a log to the intact entries that continue its snapshot. Nothing changes before {@link #apply}. */
final class LogRepair {
    private final Path current;
    private final TermIndex snapshot;
    private final List<Path> obsolete = new ArrayList<>();
    private final List<Path> dropped = new ArrayList<>();
    private final Map<LogSegmentFile, Scan> truncated = new LinkedHashMap<>();
    private final List<String> findings = new ArrayList<>();
    private @Nullable TermIndex last;
    private boolean ended;
    private boolean damaged;

    /** Reads the log. Without a snapshot, {@code snapshot} is {@link TermIndex#INITIAL_VALUE}. */
    LogRepair(Path current, TermIndex snapshot) throws IOException {
        this.current = current;
        this.snapshot = snapshot;
        for (LogSegmentFile segment : LogSegmentFile.list(current)) {
            long next = position().getIndex() + 1;
            if (segment.end() <= snapshot.getIndex()) {
                obsolete.add(segment.file());
            } else if (ended || (last == null ? segment.start() > next : segment.start() != next)) {
                if (findings.isEmpty()) {
                    findings.add("the entries before " + segment.file() + " are missing");
                }
                dropped.add(segment.file());
                ended = true;
                damaged = true;
            } else {
                inspect(segment);
            }
        }
    }

    private void inspect(LogSegmentFile segment) throws IOException {
        Scan scan = segment.scan(_ -> {});
        boolean clean = scan.tail() == Tail.CLEAN;
        if (!clean) {
            damaged |= scan.tail() == Tail.DAMAGED;
            findings.add(segment.file() + (scan.tail() == Tail.TORN ? " has a torn entry" : " is damaged") + " at byte "
                    + scan.intactBytes());
        }
        TermIndex end = scan.last();
        // A crash while a snapshot is installed leaves the old log, to which Ratis cannot append.
        if (end == null || end.compareTo(snapshot) < 0 || end.getIndex() < snapshot.getIndex()) {
            (clean ? obsolete : dropped).add(segment.file());
            return;
        }
        last = end;
        ended = end.getIndex() < segment.end();
        if (!clean) {
            truncated.put(segment, scan);
        }
        if (ended) {
            // After a kill, the last entries may be in the page cache only.
            DurableFiles.sync(segment.file());
        }
    }

    /** Returns the last entry in the snapshot or the repaired log. */
    TermIndex position() {
        return last == null ? snapshot : last;
    }

    /** Returns whether the log has a defect that an interrupted write does not explain. */
    boolean isDamaged() {
        return damaged;
    }

    /** Returns one line for each defect. */
    List<String> findings() {
        return findings;
    }

    /** Returns the files that lose content which the snapshot may not have. */
    List<Path> affectedFiles() {
        List<Path> files = new ArrayList<>(dropped);
        truncated.keySet().forEach(segment -> files.add(segment.file()));
        return files;
    }

    void apply() throws IOException {
        for (Path file : dropped.reversed()) {
            Files.delete(file);
        }
        for (Map.Entry<LogSegmentFile, Scan> cut : truncated.entrySet()) {
            truncate(cut.getKey(), cut.getValue());
        }
        for (Path file : obsolete) {
            Files.delete(file);
        }
        DurableFiles.sync(current);
    }

    private void truncate(LogSegmentFile segment, Scan scan) throws IOException {
        try (FileChannel file = FileChannel.open(segment.file(), StandardOpenOption.WRITE)) {
            file.truncate(scan.intactBytes()).force(true);
        }
        if (!segment.isOpen() && segment.end() > position().getIndex()) {
            DurableFiles.rename(segment.file(), current.resolve(LogSegmentFile.OPEN_PREFIX + segment.start()));
        }
    }
}
