package io.murmur.ledger.node;

import io.murmur.ledger.backup.LedgerRecovery;
import io.murmur.ledger.format.FramedFiles;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.ledger.raft.ReplicaAssignment;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The directory of a stopped agent, opened read-only. The agent cannot start until this is closed. */
public final class StoppedMember implements AutoCloseable {
    private final Path directory;
    private final Charter charter;
    private final List<Integer> shards;
    private final @Nullable FileChannel lock;

    /**
     * Opens a data directory, or its subdirectory {@code ledger}.
     *
     * @param others directories of the same ledger, which supply the charter if this one's member file is lost
     * @throws IOException with one line for the operator
     */
    public StoppedMember(Path path, List<Path> others) throws IOException {
        directory = ledgerDirectory(path);
        MemberFile.Promises own = promisesOrNull(path);
        if (own != null) {
            charter = own.charter().getFirst();
            shards = own.assignments().stream().map(ReplicaAssignment::shard).toList();
        } else {
            charter = others.stream()
                    .map(StoppedMember::promisesOrNull)
                    .filter(Objects::nonNull)
                    .map(promises -> promises.charter().getFirst())
                    .findFirst()
                    .orElseThrow(() -> noLedger(path));
            shards = IntStream.range(0, charter.shards())
                    .filter(shard -> Files.isDirectory(RaftHost.replicaDirectory(directory, charter, shard)))
                    .boxed()
                    .toList();
            if (shards.isEmpty()) {
                throw noLedger(path);
            }
        }
        lock = Files.exists(directory.resolve("lock")) ? lock(directory.resolve("lock")) : null;
    }

    public StoppedMember(Path path) throws IOException {
        this(path, List.of());
    }

    private static Path ledgerDirectory(Path path) {
        return Files.isDirectory(path.resolve("ledger")) ? path.resolve("ledger") : path;
    }

    private static MemberFile.@Nullable Promises promisesOrNull(Path path) {
        try {
            return FramedFiles.read(ledgerDirectory(path).resolve("member"), MemberFile.FORMAT).stream()
                    .filter(found -> !found.charter().isEmpty())
                    .findFirst()
                    .orElse(null);
        } catch (IOException _) {
            return null;
        }
    }

    private static IOException noLedger(Path path) {
        Path member = ledgerDirectory(path).resolve("member");
        return new IOException(
                Files.isDirectory(member.resolveSibling("shards"))
                        ? member
                                + " is missing, unreadable or damaged: also name a directory of another agent of that ledger"
                        : path + " holds no ledger, or this user may not read it");
    }

    private FileChannel lock(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file);
        try {
            if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
                throw new OverlappingFileLockException();
            }
            return channel;
        } catch (OverlappingFileLockException _) {
            channel.close();
            throw new IOException("an agent uses " + directory + ": stop it first");
        }
    }

    public LedgerRecovery.Survivor survivor() {
        return new LedgerRecovery.Survivor(directory, charter, shards);
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.close();
        }
    }
}
