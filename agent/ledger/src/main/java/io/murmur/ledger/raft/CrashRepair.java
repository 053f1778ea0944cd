package io.murmur.ledger.raft;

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
 * Checks the folder of a replica before Ratis opens it, and reduces it to what is intact. If that is less than the
 * replica has acknowledged, its {@link ReplicaGuard} keeps it out of elections until a leader has made up the loss.
 */
final class CrashRepair {

    /** The folder for copies of the files that a repair changed. It is deleted when the replica has healed. */
    static final String DAMAGED = "damaged";

    /**
     * The outcome of a repair.
     *
     * @param findings one line for each defect that was found
     * @param loss what the replica has acknowledged and lacks now
     */
    record Result(ReplicaMark mark, List<String> findings, Optional<String> loss) {}

    private final Path folder;
    private final Path current;
    private final RaftMetaFiles meta;
    private final List<String> findings = new ArrayList<>();
    private final List<Path> damagedSnapshots = new ArrayList<>();

    private CrashRepair(Path folder) {
        this.folder = folder;
        this.current = folder.resolve("current");
        this.meta = new RaftMetaFiles(current);
    }

    /** Deletes unfinished snapshots, which may be what has filled the disk. */
    static void dropDrafts(Path folder) throws IOException {
        FileUtils.deleteFully(folder.resolve("tmp"));
        Files.deleteIfExists(folder.resolve(ShardSnapshots.DRAFT));
    }

    /**
     * Repairs a folder and opens its marks.
     *
     * @param sole whether the shard has no other replica
     * @throws IOException if no peer can make up the loss; the log and the snapshot are then unchanged
     */
    static Result repair(Path folder, MarkFiles marks, boolean sole) throws IOException {
        dropDrafts(folder);
        // Ratis installs a snapshot by two renames. Between them there is no folder "sm".
        for (Path old : FramedFiles.list(folder, "sm.tmp")) {
            if (Files.exists(folder.resolve("sm"))) {
                FileUtils.deleteFully(old);
            } else {
                FramedFiles.publish(old, folder.resolve("sm"));
            }
        }
        return new CrashRepair(folder).run(marks, sole);
    }

    private Result run(MarkFiles marks, boolean sole) throws IOException {
        Files.createDirectories(current);
        TermIndex snapshot = newestIntactSnapshot();
        LogRepair log = new LogRepair(current, snapshot);
        findings.addAll(log.findings());
        TermIndex position = log.position();
        Optional<ReplicaMark> stored = marks.read(findings::add);
        ReplicaMark mark = meta.update(stored.isPresent() ? stored.get() : firstMark(log), snapshot.getIndex());
        boolean lost = mark.compareLast(position) > 0;
        LastEntryCopy copy = new LastEntryCopy(folder);
        if (lost && sole && !(mark.lastIndex() == position.getIndex() + 1 && copy.holds(mark.last()))) {
            throw stop(describeLoss(mark, position) + ", and the shard has no other replica");
        }
        mark = lost ? mark : mark.withLast(position);
        // The mark goes first, so that a crash during the repair cannot hide the loss.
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
            FileUtils.deleteFully(folder.resolve(DAMAGED));
        }
        meta.restore(mark, findings::add);
        return new Result(mark, findings, loss);
    }

    private TermIndex newestIntactSnapshot() throws IOException {
        for (SingleFileSnapshotInfo snapshot : ShardSnapshots.newestFirst(folder)) {
            Path file = snapshot.getFile().getPath();
            if (FramedFiles.isIntact(file)) {
                return snapshot.getTermIndex();
            }
            findings.add(file + " is damaged");
            damagedSnapshots.add(file);
        }
        return TermIndex.INITIAL_VALUE;
    }

    /** Returns the mark for a folder that has none. The files may show that entries are lost, but not how many. */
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
                + (findings.isEmpty() ? "files in " + folder + " are missing or truncated" : findings.getFirst()) + ")";
    }

    private static IOException stop(String why) {
        return new IOException(
                why + ". Keep the folder: it may be the last copy. Put the files back, or see murmur ledger recover");
    }

    /** Keeps one set of copies, the first since the replica was last whole. */
    private void setAside(List<Path> segments) throws IOException {
        List<Path> files = new ArrayList<>(segments);
        files.addAll(damagedSnapshots);
        if (files.isEmpty() || Files.exists(folder.resolve(DAMAGED))) {
            return;
        }
        Path draft = folder.resolve("tmp");
        Files.createDirectory(draft);
        for (Path file : files) {
            FramedFiles.force(Files.copy(file, draft.resolve(file.toFile().getName())));
        }
        FramedFiles.force(draft);
        FramedFiles.publish(draft, folder.resolve(DAMAGED));
    }
}
