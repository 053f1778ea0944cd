package io.murmur.ledger.backup;

import io.murmur.disk.Deadlines;
import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.format.FramedFiles;
import io.murmur.ledger.format.RecordFormat;
import io.murmur.ledger.link.AdminReply;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.ledger.raft.ShardReplica;
import io.murmur.ledger.state.OpenTransaction;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.ShardState;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Removes deleted and overwritten values from a replica's directory.
 *
 * <p>Such a value is in the log, and in a snapshot as a row, a change or a result cached for retries. Ratis deletes
 * only closed segments, so the eraser pads the open one with no-op commands. It then discards the changes and results,
 * and takes a snapshot.
 */
final class ReplicaEraser {
    /** The time of the last erasure and the change feed's position then. Persisted across restarts. */
    record LastErasure(long epochMillis, long position) {}

    private static final RecordFormat<LastErasure> FORMAT = new RecordFormat<>(LastErasure.class);
    private static final String FILE = "erased";
    private static final long TIMEOUT_NANOS = 60_000_000_000L;

    /** Lets connected watches and retries consume the changes and results before they are discarded. */
    private static final long GRACE_NANOS = 1_000_000_000;

    private static final long READ_MILLIS_MAX = 10_000;

    private final AdminLinks links;
    private final Path directory;
    private final Deadlines deadlines;
    private final Supplier<Optional<ShardReplica>> running;
    private final AtomicLong requestedIndex = new AtomicLong(-1);
    private volatile long erasedIndex = -1;
    private volatile String progress = "it has not started";
    private long restores;
    private long nextReadNanos = System.nanoTime();

    ReplicaEraser(AdminLinks links, Path directory, Duration eraseAfter, Supplier<Optional<ShardReplica>> running) {
        this.links = links;
        this.directory = directory;
        this.deadlines = new Deadlines(eraseAfter.dividedBy(3));
        this.running = running;
    }

    AdminReply request(long index) {
        requestedIndex.accumulateAndGet(index, Math::max);
        return erasedIndex >= index ? new AdminReply.Confirmed() : new AdminReply.Pending(progress);
    }

    /**
     * Erases on request, and three times per {@code eraseAfter}. A periodic erasure discards only the changes that
     * precede the previous one, so that watches can still resume.
     */
    void run() throws IOException {
        ShardReplica replica = running.get().orElse(null);
        if (replica == null || replica.group().leader().isEmpty()) {
            progress = "it has no leader";
            return;
        }
        try {
            long requested = requestedIndex.get();
            long restored = replica.read(ShardState::restores);
            if (requested > erasedIndex) {
                erase(replica, requested, Long.MAX_VALUE);
                erasedIndex = requested;
            } else if (restored > restores) {
                // The log still has the values that the restore replaced.
                erase(replica, -1, 0);
            } else if (System.nanoTime() - nextReadNanos >= 0) {
                LastErasure last = last(replica);
                long leftMillis = deadlines.leftMillis(last.epochMillis());
                // The file is read again early, because the clock may be set, or the replica replaced.
                nextReadNanos = System.nanoTime() + Math.clamp(leftMillis / 2, 0, READ_MILLIS_MAX) * 1_000_000;
                if (leftMillis <= 0) {
                    erase(replica, -1, last.position());
                }
            }
            restores = restored;
        } catch (IOException | LedgerException e) {
            progress = RaftHost.describe(e);
            if (isRunning(replica)) {
                throw e;
            }
        }
    }

    private void erase(ShardReplica replica, long index, long positionMax) throws IOException {
        long epochMillis = System.currentTimeMillis();
        await(replica, "it is behind its leader", () -> applied(replica) >= index);
        await(
                replica,
                "it keeps damaged files until it has healed",
                () -> replica.damage().isEmpty());
        // A deletion is acknowledged before the participants of its transaction have applied it.
        List<OpenTransaction> open = replica.read(ShardState::transactions);
        await(
                replica,
                "a transaction is still open",
                () -> Collections.disjoint(open, replica.read(ShardState::transactions)));
        long began = System.nanoTime();
        long position = replica.read(ShardState::position);
        long nowMillis = replica.read(ShardState::nowMillis);
        long through = applied(replica);
        closeSegment(replica, through);
        await(replica, "it waits for watches", () -> System.nanoTime() - began > GRACE_NANOS);
        replaceSnapshot(replica, Math.min(position, positionMax), nowMillis);
        await(
                replica,
                "its old log is still there",
                () -> ReplicaFiles.segments(directory).stream().allMatch(segment -> segment.start() > through));
        ReplicaFiles.deleteTransfers(directory, epochMillis);
        save(new LastErasure(epochMillis, position));
    }

    /** Pads the log until this replica has applied an entry of a segment that starts after {@code index}. */
    private void closeSegment(ShardReplica replica, long index) throws IOException {
        byte[] filling = new byte[LedgerLimits.VALUE_BYTES_MAX];
        Arrays.fill(filling, (byte) '.');
        ShardCommand padding = new ShardCommand.Run(
                Collections.nCopies(3, new LedgerStep.ExpectValue(ShardCommand.PADDING_KEY, Bytes.of(filling))));
        await(replica, "its log has not started a new segment", () -> {
            long applied = applied(replica);
            if (ReplicaFiles.segments(directory).stream()
                    .anyMatch(each -> each.start() > index && each.start() <= applied)) {
                return true;
            }
            links.submit(replica.shard(), padding);
            await(replica, "it is behind its leader", () -> applied(replica) > applied);
            return false;
        });
    }

    private void replaceSnapshot(ShardReplica replica, long position, long nowMillis) throws IOException {
        ShardState cleaned = replica.read(state -> {
            state.forget(position, nowMillis);
            return state;
        });
        // Only a snapshot at a later index is guaranteed to reflect this.
        long applied = applied(replica);
        links.submit(replica.shard(), new ShardCommand.Mark());
        await(replica, "it is behind its leader", () -> applied(replica) > applied);
        await(replica, "it has no new snapshot", () -> {
            replica.compact(1);
            return ReplicaFiles.snapshots(directory).stream().allMatch(snapshot -> snapshot.index() > applied);
        });
        if (!replica.read(cleaned::equals)) {
            throw new IOException("the leader has sent a snapshot meanwhile");
        }
    }

    private interface Condition {
        boolean holds() throws IOException;
    }

    private void await(ShardReplica replica, String otherwise, Condition condition) throws IOException {
        for (long end = System.nanoTime() + TIMEOUT_NANOS; !condition.holds(); AdminLinks.pause()) {
            progress = otherwise;
            if (!isRunning(replica) || System.nanoTime() - end > 0) {
                throw new IOException(otherwise);
            }
        }
    }

    private boolean isRunning(ShardReplica replica) {
        return running.get().filter(replica::equals).isPresent();
    }

    private static long applied(ShardReplica replica) {
        return replica.status().appliedIndex();
    }

    /** A new replica starts its first period now. A damaged file makes the erasure due. */
    private LastErasure last(ShardReplica replica) throws IOException {
        if (!Files.exists(directory.resolve(FILE))) {
            save(new LastErasure(System.currentTimeMillis(), replica.read(ShardState::position)));
        }
        try {
            return FramedFiles.read(directory.resolve(FILE), FORMAT).getFirst();
        } catch (IOException | NoSuchElementException _) {
            return new LastErasure(0, Long.MAX_VALUE);
        }
    }

    private void save(LastErasure erasure) throws IOException {
        FramedFiles.replace(directory.resolve(FILE), FORMAT, List.of(erasure));
    }
}
