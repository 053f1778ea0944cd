package io.murmur.ledger.raft;

import io.murmur.disk.DurableFiles;
import io.murmur.ledger.format.FramedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.FileUtils;

/**
 * Checks a replica's directory before Ratis opens it, and reduces it to what is intact. If that is less than the
 * replica has acknowledged, its {@link ReplicaGuard} keeps it out of elections until a leader has resent the rest.
 *
 * <p>A running replica notices damage only in what it reads for a follower. Other damage waits for the next start.
 */
final class CrashRepair {

    /** The directory for copies of the files that a repair changed. It is deleted when the replica has healed. */
    static final String DAMAGED = "damaged";

    /**
     * The outcome of a repair.
     *
     * @param findings one line for each defect
     * @param loss describes the acknowledged entries that are missing, if any
     */
    record Result(ReplicaMark mark, List<String> findings, Optional<String> loss) {}

    private final Path directory;
    private final Path current;
    private final RaftMetaFiles meta;
    private final List<String> findings = new ArrayList<>();
    private final List<Path> damagedSnapshots = new ArrayList<>();

    private CrashRepair(Path directory) {
        this.directory = directory;
        this.current = directory.resolve("current");
        this.meta = new RaftMetaFiles(current);
    }

    /** Deletes unfinished snapshots, which may be what has filled the disk. */
    static void dropDrafts(Path directory) throws IOException {
        FileUtils.deleteFully(directory.resolve("tmp"));
        Files.deleteIfExists(directory.resolve(ShardSnapshots.DRAFT));
    }

    /**
     * Repairs a directory and opens its marks.
     *
     * @param sole whether the shard has no other replica
     * @throws IOException if no peer can supply the lost entries; the log and the snapshot are then unchanged
     */
    static Result repair(Path directory, MarkFiles marks, boolean sole) throws IOException {
        dropDrafts(directory);
        // Ratis installs a snapshot by two renames. Between them there is no directory "sm".
        for (Path old : FramedFiles.list(directory, "sm.tmp")) {
            if (Files.exists(directory.resolve("sm"))) {
                FileUtils.deleteFully(old);
            } else {
                DurableFiles.rename(old, directory.resolve("sm"));
            }
        }
        return new CrashRepair(directory).run(marks, sole);
    }

    private Result run(MarkFiles marks, boolean sole) throws IOException {
        DurableFiles.createDirectories(current);
        TermIndex snapshot = newestIntactSnapshot();
        LogRepair log = new LogRepair(current, snapshot);
        findings.addAll(log.findings());
        TermIndex position = log.position();
        Optional<ReplicaMark> stored = marks.read(findings::add);
        ReplicaMark mark = meta.update(stored.isPresent() ? stored.get() : firstMark(log), snapshot.getIndex());
        boolean lost = mark.compareLast(position) > 0;
        LastEntryCopy copy = new LastEntryCopy(directory);
        if (lost && sole && !(mark.lastIndex() == position.getIndex() + 1 && copy.holds(mark.last()))) {
            throw stop(describeLoss(mark, position) + ", and the shard has no other replica");
        }
        mark = lost ? mark : mark.withLast(position);
        // Write the mark first, so that a crash during the repair cannot hide the loss.
        marks.open(mark);
        if (lost) {
            setAside(log.affectedFiles());
        }
        Optional<String> loss = lost && !sole ? Optional.of(describeLoss(mark, position)) : Optional.empty();
        log.apply();
        for (Path file : damagedSnapshots) {
            Files.delete(file);
        }
        if (lost && sole) {
            findings.add("entry " + mark.lastIndex() + " is restored from its copy");
            copy.appendToLog(mark.lastIndex());
        }
        if (loss.isEmpty()) {
            FileUtils.deleteFully(directory.resolve(DAMAGED));
        }
        meta.restore(mark, findings::add);
        return new Result(mark, findings, loss);
    }

    private TermIndex newestIntactSnapshot() throws IOException {
        for (SingleFileSnapshotInfo snapshot : ShardSnapshots.newestFirst(directory)) {
            Path file = snapshot.getFile().getPath();
            if (FramedFiles.isIntact(file)) {
                return snapshot.getTermIndex();
            }
            findings.add(file + " is damaged");
            damagedSnapshots.add(file);
        }
        return TermIndex.INITIAL_VALUE;
    }

    /** Returns the mark for a directory that has none. The files may show that entries are lost, but not how many. */
    private ReplicaMark firstMark(LogRepair log) throws IOException {
        if (!meta.hasVote() && !LogSegmentFile.list(current).isEmpty()) {
            throw stop("its vote is missing or damaged in " + current);
        }
        boolean lost = log.isDamaged()
                || RaftMetaFiles.membersIndex(meta.readMembers())
                        > log.position().getIndex();
        return lost ? ReplicaMark.EMPTY.withLast(ReplicaMark.UNKNOWN) : ReplicaMark.EMPTY;
    }

    private String describeLoss(ReplicaMark mark, TermIndex position) {
        String acknowledged = mark.last().equals(ReplicaMark.UNKNOWN)
                ? "may have acknowledged more"
                : "has acknowledged entry " + mark.lastIndex();
        String held = position.getIndex() < 0 ? "no entries" : "entries up to " + position.getIndex();
        return "it holds " + held + " but " + acknowledged + " ("
                + (findings.isEmpty() ? "files in " + directory + " are missing or truncated" : findings.getFirst())
                + ")";
    }

    private static IOException stop(String why) {
        return new IOException(
                why
                        + ". Keep the directory: it may be the last copy. Put the files back, or see `murmur ledger recover --help`");
    }

    /** Retains only the first set of copies since the replica was last intact. */
    private void setAside(List<Path> segments) throws IOException {
        List<Path> files = new ArrayList<>(segments);
        files.addAll(damagedSnapshots);
        if (files.isEmpty() || Files.exists(directory.resolve(DAMAGED))) {
            return;
        }
        Path draft = directory.resolve("tmp");
        Files.createDirectory(draft);
        for (Path file : files) {
            DurableFiles.sync(Files.copy(file, draft.resolve(file.toFile().getName())));
        }
        DurableFiles.sync(draft);
        DurableFiles.rename(draft, directory.resolve(DAMAGED));
    }
}
