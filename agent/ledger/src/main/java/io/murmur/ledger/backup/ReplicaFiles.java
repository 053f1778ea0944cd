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

/** Finds Ratis's files in a replica's directory by name. */
final class ReplicaFiles {
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.(\\d{1,18})_(\\d{1,18})");

    record Snapshot(Path file, long term, long index) {}

    private ReplicaFiles() {}

    /** Returns the segments of the log, in order. */
    static List<LogSegmentFile> segments(Path directory) throws IOException {
        return LogSegmentFile.list(directory.resolve("current"));
    }

    /** Returns the snapshots, newest first. While Ratis installs one, the previous one is in {@code sm.tmp*}. */
    static List<Snapshot> snapshots(Path directory) throws IOException {
        List<Snapshot> found = new ArrayList<>();
        for (Path parent : FramedFiles.list(directory, "sm")) {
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

    /** Deletes the leftovers of snapshot transfers that started before the given time. */
    static void deleteTransfers(Path directory, long epochMillis) throws IOException {
        for (Path transfer : FramedFiles.list(directory.resolve("tmp"), "")) {
            long modifiedMillis = transfer.toFile().lastModified();
            // A time in the future is from before the clock was set back.
            if (modifiedMillis < epochMillis || modifiedMillis > System.currentTimeMillis()) {
                FileUtils.deleteFully(transfer);
            }
        }
    }
}
