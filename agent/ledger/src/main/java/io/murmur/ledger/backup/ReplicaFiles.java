package io.murmur.ledger.backup;

import io.murmur.ledger.format.FramedFiles;
import io.murmur.ledger.raft.LogSegmentFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.util.FileUtils;

/** The files that Ratis keeps in the folder of a replica, found by their names. */
final class ReplicaFiles {
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.(\\d{1,18})_(\\d{1,18})");

    record Snapshot(Path file, long term, long index) {}

    private ReplicaFiles() {}

    /** Returns the segments of the log, in order. */
    static List<LogSegmentFile> segments(Path folder) throws IOException {
        return LogSegmentFile.list(folder.resolve("current"));
    }

    /** Returns the snapshots, the newest first. While Ratis installs one, the last one is in a folder {@code sm.tmp*}. */
    static List<Snapshot> snapshots(Path folder) throws IOException {
        List<Snapshot> found = new ArrayList<>();
        for (Path parent : FramedFiles.list(folder, "sm")) {
            for (Path file : FramedFiles.list(parent, "snapshot.")) {
                Matcher name = SNAPSHOT.matcher(file.toFile().getName());
                if (name.matches()) {
                    found.add(new Snapshot(file, Long.parseLong(name.group(1)), Long.parseLong(name.group(2))));
                }
            }
        }
        found.sort(Comparator.comparingLong(Snapshot::index).reversed());
        return found;
    }

    /** Deletes what is left of the transfers of snapshots that began before a time. */
    static void deleteTransfers(Path folder, long epochMillis) throws IOException {
        for (Path transfer : FramedFiles.list(folder.resolve("tmp"), "")) {
            if (transfer.toFile().lastModified() < epochMillis) {
                FileUtils.deleteFully(transfer);
            }
        }
    }
}
