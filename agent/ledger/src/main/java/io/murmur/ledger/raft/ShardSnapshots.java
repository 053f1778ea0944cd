package io.murmur.ledger.raft;

import io.murmur.disk.DurableFiles;
import io.murmur.ledger.format.FramedFiles;
import io.murmur.ledger.state.SnapshotPiece;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.Nullable;

/** Stores a replica's single snapshot. A new one is written as a draft while the shard runs, and then replaces it. */
final class ShardSnapshots implements StateMachineStorage {
    static final String DRAFT = "snapshot.draft";

    private final Path directory;
    private final Path published;
    private volatile @Nullable SingleFileSnapshotInfo latest;
    private @Nullable TermIndex drafted;
    private boolean installing;

    ShardSnapshots(Path directory) {
        this.directory = directory;
        this.published = directory.resolve("sm");
    }

    /** Returns the snapshots in a replica's directory. Only a crash leaves more than one. */
    static List<SingleFileSnapshotInfo> newestFirst(Path directory) throws IOException {
        return FramedFiles.list(directory.resolve("sm"), "snapshot.").stream()
                .filter(file -> SimpleStateMachineStorage.SNAPSHOT_REGEX
                        .matcher(file.toFile().getName())
                        .matches())
                .map(ShardSnapshots::describe)
                .sorted(Comparator.comparingLong(SingleFileSnapshotInfo::getIndex)
                        .reversed())
                .toList();
    }

    /** Reads the newest snapshot. Returns no pieces if there is none. */
    synchronized List<SnapshotPiece> load() throws IOException {
        Files.createDirectories(published);
        DurableFiles.sync(directory);
        installing = false;
        SingleFileSnapshotInfo newest =
                newestFirst(directory).stream().findFirst().orElse(null);
        latest = newest;
        return newest == null ? List.of() : FramedFiles.read(newest.getFile().getPath(), SnapshotPiece.FORMAT);
    }

    /** Returns whether the snapshot was damaged or deleted while the replica ran. */
    boolean isDamaged() throws IOException {
        SingleFileSnapshotInfo checked = latest;
        if (checked == null || FramedFiles.isIntact(checked.getFile().getPath())) {
            return false;
        }
        synchronized (this) {
            return !installing && checked.getIndex() == index();
        }
    }

    void draft(TermIndex at, List<SnapshotPiece> pieces) throws IOException {
        synchronized (this) {
            drafted = null;
        }
        FramedFiles.write(directory.resolve(DRAFT), SnapshotPiece.FORMAT, pieces);
        synchronized (this) {
            drafted = at;
        }
    }

    /** Makes the draft the snapshot, unless the leader has sent a newer one. Returns its index, or -1. */
    synchronized long publish() throws IOException {
        TermIndex at = drafted;
        drafted = null;
        if (at == null || installing || at.getIndex() <= index()) {
            return -1;
        }
        List<Path> old = FramedFiles.list(published, "snapshot.");
        Path file = published.resolve(SimpleStateMachineStorage.getSnapshotFileName(at.getTerm(), at.getIndex()));
        DurableFiles.rename(directory.resolve(DRAFT), file);
        latest = describe(file);
        for (Path each : old) {
            Files.deleteIfExists(each);
        }
        return at.getIndex();
    }

    /** Syncs a received snapshot. Ratis does not, although it drops the log next. */
    synchronized void beginInstall() throws IOException {
        installing = true;
        for (Path transfer : FramedFiles.list(directory.resolve("tmp"), "")) {
            for (Path file : FramedFiles.list(transfer, "")) {
                DurableFiles.sync(file);
            }
            DurableFiles.sync(transfer);
        }
    }

    /** Deletes the leftovers of interrupted transfers, once a later one has started. */
    synchronized void dropBrokenTransfers() throws IOException {
        List<Path> transfers = FramedFiles.list(directory.resolve("tmp"), "");
        long newest = transfers.stream()
                .mapToLong(each -> each.toFile().lastModified())
                .max()
                .orElse(0);
        for (Path transfer : transfers) {
            if (!installing && transfer.toFile().lastModified() < newest) {
                FileUtils.deleteFully(transfer);
            }
        }
    }

    void endInstall() throws IOException {
        FileUtils.deleteFully(directory.resolve("tmp"));
    }

    long index() {
        SingleFileSnapshotInfo snapshot = latest;
        return snapshot == null ? -1 : snapshot.getIndex();
    }

    long bytes() {
        SingleFileSnapshotInfo snapshot = latest;
        return snapshot == null ? 0 : snapshot.getFile().getFileSize();
    }

    private static SingleFileSnapshotInfo describe(Path file) {
        return new SingleFileSnapshotInfo(
                new FileInfo(file, null), SimpleStateMachineStorage.getTermIndexFromSnapshotFile(file.toFile()));
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return latest;
    }

    @Override
    public void init(RaftStorage storage) {}

    @Override
    public void format() {}

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {}
}
