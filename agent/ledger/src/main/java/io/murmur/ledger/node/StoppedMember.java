package io.murmur.ledger.node;

import io.murmur.ledger.backup.LedgerRecovery;
import io.murmur.ledger.format.FramedFiles;
import io.murmur.ledger.format.RecordFormat;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.raft.ShardSeat;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The directory of an agent that is not running, opened for reading only. The agent cannot start until it is closed. */
public final class StoppedMember implements AutoCloseable {
    private final Path directory;
    private final Charter charter;
    private final List<Integer> shards;
    private final @Nullable FileChannel lock;

    /**
     * Opens a data directory, or its folder {@code ledger}.
     *
     * @throws IOException with one line for the operator
     */
    public StoppedMember(Path path) throws IOException {
        directory = Files.isDirectory(path.resolve("ledger")) ? path.resolve("ledger") : path;
        if (!Files.exists(directory.resolve("member"))) {
            throw new IOException(path + " holds no ledger, or this user may not read it");
        }
        MemberFile.Promises promises =
                FramedFiles.read(directory.resolve("member"), new RecordFormat<>(MemberFile.Promises.class)).stream()
                        .filter(found -> !found.charter().isEmpty())
                        .findFirst()
                        .orElseThrow(() -> new IOException(path + " belongs to an agent that never joined a ledger"));
        charter = promises.charter().getFirst();
        shards = promises.seats().stream().map(ShardSeat::shard).toList();
        lock = Files.exists(directory.resolve("lock")) ? lock(directory.resolve("lock")) : null;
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
