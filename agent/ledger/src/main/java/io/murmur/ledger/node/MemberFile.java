package io.murmur.ledger.node;

import io.murmur.disk.DurableFiles;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.format.FramedFiles;
import io.murmur.ledger.format.RecordFormat;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.ledger.raft.ReplicaAssignment;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;

/** An agent's persistent membership state, in the file {@code member}. Each change is synced before it is visible. */
final class MemberFile implements AutoCloseable {

    /**
     * The content of the file.
     *
     * @param pledged the only member that this one allows to found a ledger, or empty
     * @param charter zero or one element
     */
    record Promises(
            LedgerPeer self,
            boolean durable,
            String pledged,
            List<Charter> charter,
            List<ReplicaAssignment> assignments) {}

    static final RecordFormat<Promises> FORMAT = new RecordFormat<>(Promises.class);

    private final Path directory;
    private final FileChannel lock;
    private volatile Promises promises;

    MemberFile(LedgerSettings settings) throws IOException {
        directory = DurableFiles.createDirectories(settings.directory());
        lock = FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        LedgerPeer fresh = new LedgerPeer(settings.name() + "~" + randomId(), settings.advertised());
        promises = new Promises(fresh, settings.durable(), "", List.of(), List.of());
        try {
            acquireLock();
            load(settings);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    static String randomId() {
        return HexFormat.of().toHexDigits(new SecureRandom().nextLong());
    }

    private void acquireLock() throws IOException {
        try {
            if (lock.tryLock() == null) {
                throw new OverlappingFileLockException();
            }
        } catch (OverlappingFileLockException e) {
            throw new IOException("another agent uses " + directory, e);
        }
    }

    private void load(LedgerSettings settings) throws IOException {
        Path file = directory.resolve("member");
        Path shards = directory.resolve(RaftHost.SHARDS);
        Promises found = Files.exists(file) ? FramedFiles.read(file, FORMAT).getFirst() : null;
        require(found != null || FramedFiles.list(shards, "").isEmpty(), "has shards, but no file \"member\"");
        if (found == null || !found.durable) {
            // A non-durable member syncs nothing, so its files may lack votes and entries. It starts as a new member.
            FileUtils.deleteFully(shards);
            save(promises);
            return;
        }
        promises = found;
        if (!settings.durable()) {
            throw new IOException(directory + " holds a durable ledger; set ledger.durable, or use another directory");
        }
        if (!self().name().equals(settings.name())) {
            throw new IOException(directory + " belongs to " + self().name() + ", not to " + settings.name()
                    + "; start the agent under that name, or use another directory");
        }
        if (!self().address().equals(settings.advertised())) {
            LedgerPeer moved = new LedgerPeer(self().id(), settings.advertised());
            promises = new Promises(moved, true, found.pledged, found.charter, found.assignments);
        }
        // An empty replica under the old id would vote without the entries that it has acknowledged.
        for (ReplicaAssignment assignment : assignments()) {
            require(Files.isDirectory(replicaDirectory(assignment.shard())), "has lost shard " + assignment.shard());
        }
    }

    private void require(boolean condition, String otherwise) throws IOException {
        if (!condition) {
            throw new IOException(
                    directory + " " + otherwise + "; keep it, because it may hold the last copy of a shard;"
                            + " only if `murmur ledger status` at another agent shows a leader for every shard, move it aside"
                            + " to join as a new member");
        }
    }

    LedgerPeer self() {
        return promises.self;
    }

    Optional<Charter> charter() {
        List<Charter> known = promises.charter;
        return known.isEmpty() ? Optional.empty() : Optional.of(known.getFirst());
    }

    /** Returns the id of the ledger, or empty. */
    String ledger() {
        return charter().map(Charter::ledger).orElse("");
    }

    List<ReplicaAssignment> assignments() {
        return promises.assignments;
    }

    Optional<ReplicaAssignment> assignment(int shard) {
        return assignments().stream()
                .filter(assignment -> assignment.shard() == shard)
                .findAny();
    }

    /** Pledges to a founder unless already pledged. Returns whether this member is now pledged to that founder. */
    synchronized boolean pledge(String founder) throws IOException {
        if (promises.pledged.isEmpty() && charter().isEmpty()) {
            save(new Promises(self(), promises.durable, founder, List.of(), List.of()));
        }
        return promises.pledged.equals(founder);
    }

    /** Joins a ledger, and accepts the replicas that its charter assigns to this member. */
    synchronized void adopt(Charter charter) throws IOException {
        List<ReplicaAssignment> assignments = new ArrayList<>();
        for (int shard = 0; shard < charter.shards(); shard++) {
            if (charter.members().get(shard).contains(self())) {
                makeEmpty(RaftHost.replicaDirectory(directory, charter, shard));
                assignments.add(new ReplicaAssignment(shard, 0, 0));
            }
        }
        save(new Promises(self(), promises.durable, promises.pledged, List.of(charter), assignments));
    }

    synchronized void assign(ReplicaAssignment assignment) throws IOException {
        makeEmpty(replicaDirectory(assignment.shard()));
        replace(assignment.shard(), Stream.of(assignment));
    }

    /** Removes an assignment and deletes its replica, which must be stopped. */
    synchronized void leave(int shard) throws IOException {
        replace(shard, Stream.of());
        FileUtils.deleteFully(replicaDirectory(shard));
    }

    private void replace(int shard, Stream<ReplicaAssignment> with) throws IOException {
        List<ReplicaAssignment> assignments = Stream.concat(
                        assignments().stream().filter(assignment -> assignment.shard() != shard), with)
                .toList();
        save(new Promises(self(), promises.durable, promises.pledged, promises.charter, assignments));
    }

    private Path replicaDirectory(int shard) {
        return RaftHost.replicaDirectory(directory, charter().orElseThrow(), shard);
    }

    private void makeEmpty(Path replicaDirectory) throws IOException {
        FileUtils.deleteFully(replicaDirectory);
        DurableFiles.createDirectories(replicaDirectory);
    }

    private void save(Promises next) throws IOException {
        FramedFiles.replace(directory.resolve("member"), FORMAT, List.of(next));
        promises = next;
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
