package io.murmur.sidecar.host.store;

import static io.murmur.sidecar.host.store.StoreFile.INCARNATION;
import static io.murmur.sidecar.host.store.StoreFile.SECRET;

import io.murmur.disk.DurableFiles;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.hierarchical.tree.wire.SavedTreeCodec;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.sync.History;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/**
 * A store in a file with a journal. All data is also in memory, and a {@link Saver} writes the differences to the file, so a
 * disk failure loses nothing while the process lives.
 */
public final class DiskStore implements Store, Saver.Source {
    private static final String FORMAT = "murmur-store-2";
    private static final String LAST_VERSION = "lastVersion";
    private static final String WATERMARK = "watermark";
    private static final String HISTORY = "history";
    private static final String HEARD = "heard";
    private static final String REFUSED = "refused";

    /** How long the event loop waits for a vote to be synced. A candidate retries after 50 ms. */
    private static final long VOTE_TIMEOUT_MILLIS = 25;

    private static final long INCARNATION_TIMEOUT_MILLIS = 2_000;

    private final ContentStore contents;
    private final DiscardedStore discarded;
    private final ElectionStore electionStore;
    private final StoredDecisions decisions;
    private final OwnerKey owner;
    private final RestoredState restored;
    private final Saver saver;
    private final DirectoryClaim claim;
    private volatile Runnable listener = () -> {};
    private volatile @Nullable Supplier<SavedState> agent;

    /** Whether the store's own data has changed since it was written. The journal has none of it. */
    private volatile boolean needsCommit;

    // guarded by this
    private final Map<String, byte[]> facts;
    private final Map<Long, byte[]> elections;
    private Map<Long, byte[]> written = Map.of();
    private Map<Long, byte[]> durable = Map.of();

    // confined to the saver's thread
    private @Nullable SavedTree tree;

    private DiskStore(
            DataDirectory dataDir,
            DirectoryClaim claim,
            StoreFile file,
            long contentBytesMax,
            Duration eraseAfter,
            Troubles troubles)
            throws CorruptException {
        this.claim = claim;
        Hasher hasher = new Hasher();
        facts = new HashMap<>(file.facts);
        elections = new HashMap<>(file.elections);
        owner = owner(facts, hasher);
        contents = new ContentStore(contentBytesMax, this::changed);
        file.contents(contents, hasher);
        discarded = new DiscardedStore(contents, this::changed);
        discarded.add(file.discarded(hasher), Long.MAX_VALUE);
        restored = restore(file, hasher);
        electionStore = new StoredElections(elections, facts, new ElectionSync(), this::changed, this);
        decisions = new StoredDecisions(file.decisions, () -> await(VOTE_TIMEOUT_MILLIS), this::changed);
        saver = new Saver(dataDir, file, this, troubles, eraseAfter);
    }

    /**
     * Opens the store in a directory, which is created if necessary.
     *
     * @param eraseAfter the longest time that a deleted value stays in the file
     * @param troubles receives disk failures
     */
    public static DiskStore open(Path directory, long contentBytesMax, Duration eraseAfter, Troubles troubles)
            throws StoreException {
        return open(new DataDirectory(directory, ""), contentBytesMax, eraseAfter, troubles);
    }

    static DiskStore open(DataDirectory dataDir, long contentBytesMax, Duration eraseAfter, Troubles troubles)
            throws StoreException {
        DirectoryClaim claim = DirectoryClaim.of(dataDir.path());
        try {
            DiskStore store = withFile(
                    dataDir, file -> new DiskStore(dataDir, claim, file, contentBytesMax, eraseAfter, troubles));
            store.saver.start();
            return store;
        } catch (StoreException | RuntimeException e) {
            claim.release();
            throw e;
        }
    }

    /**
     * Gives a data directory a new key pair. The entries stay. The old agent's group, elections and decisions are
     * removed, because the new agent has never voted.
     */
    public static void renewIdentity(Path directory) throws StoreException {
        DataDirectory dataDir = new DataDirectory(directory, "");
        withFile(dataDir, file -> {
            file.facts.put(
                    SECRET, OwnerKey.generate(new SecureRandom(), new Hasher()).secret());
            file.facts.remove(INCARNATION);
            file.facts.remove(StoredElections.GROUP);
            file.elections.clear();
            file.decisions.clear();
            file.commit();
            file.sync();
            file.close();
            return directory;
        });
    }

    /** Creates the store of an agent whose key pair exists already. The directory must have no store. */
    public static void create(Path directory, OwnerKey owner) throws IOException {
        Saver.create(new DataDirectory(directory, ""), new InitialData(owner)).close();
    }

    /** Returns the key pair of the stopped agent in a data directory. */
    public static OwnerKey identity(Path directory) throws StoreException {
        return withFile(new DataDirectory(directory, ""), file -> {
            OwnerKey owner = owner(file.facts, new Hasher());
            file.close();
            return owner;
        });
    }

    /** An operation on an open file. */
    private interface FileOperation<T> {
        T apply(StoreFile file) throws CorruptException;
    }

    private static <T> T withFile(DataDirectory dataDir, FileOperation<T> operation) throws StoreException {
        StoreFile file = null;
        try {
            file = openFile(dataDir);
            return operation.apply(file);
        } catch (IOException e) {
            throw StoreException.inaccessible(dataDir.path(), "cannot be used: " + StoreException.describe(e), e);
        } catch (CorruptException | ClassCastException e) {
            abandon(file);
            throw StoreException.corrupt(dataDir.path(), String.valueOf(e.getMessage()), e);
        } catch (MVStoreException e) {
            abandon(file);
            throw StoreException.of(dataDir.path(), e);
        }
    }

    private static void abandon(@Nullable StoreFile file) {
        if (file != null) {
            file.abandon();
        }
    }

    private static StoreFile openFile(DataDirectory dataDir) throws StoreException, IOException, CorruptException {
        DurableFiles.createDirectories(dataDir.path());
        Path path = dataDir.file();
        if (!Files.exists(path)) {
            return Saver.create(dataDir, new InitialData(OwnerKey.generate(new SecureRandom(), new Hasher())));
        }
        if (Files.size(path) == 0) {
            throw new CorruptException("it is empty");
        }
        if (!Files.isWritable(path)) {
            throw StoreException.inaccessible(
                    dataDir.path(), "agent.mv is not writable: give the agent's user write permission", null);
        }
        DataDirectory.restrict(path);
        long versionMin = dataDir.versionMin();
        StoreFile file = new StoreFile(dataDir, path);
        if (file.version() < versionMin) {
            file.abandon();
            throw new CorruptException("it is truncated, or it is an older copy (to use that, delete agent.version)");
        }
        return file;
    }

    /** The initial contents of a new agent's file. */
    private record InitialData(OwnerKey owner) implements Saver.Source {
        @Override
        public void write(StoreFile file) {
            file.facts.put("format", FORMAT.getBytes(StandardCharsets.US_ASCII));
            file.facts.put(SECRET, owner.secret());
        }

        @Override
        public boolean append(StoreFile file) {
            return false;
        }

        @Override
        public boolean isComplete() {
            return true;
        }

        @Override
        public void synced() {}
    }

    private static OwnerKey owner(Map<String, byte[]> facts, Hasher hasher) throws CorruptException {
        byte[] format = facts.get("format");
        byte[] secret = facts.get(SECRET);
        if (format == null || !FORMAT.equals(new String(format, StandardCharsets.US_ASCII))) {
            throw new CorruptException("its format is not " + FORMAT);
        }
        if (secret == null || secret.length != OwnerKey.SECRET_BYTES) {
            throw new CorruptException("the agent's private key is missing");
        }
        return OwnerKey.of(secret, hasher);
    }

    private RestoredState restore(StoreFile file, Hasher hasher) throws CorruptException {
        List<Entry> entries = file.entries(hasher);
        long last = fact(LAST_VERSION, Version.NEVER);
        for (Entry entry : entries) {
            last = Math.max(last, entry.version());
        }
        byte[] saved = facts.get(HISTORY);
        History history = saved == null ? null : History.read(Bytes.of(saved));
        if (saved != null && history == null) {
            throw new CorruptException(HISTORY + " is malformed");
        }
        byte[] bytes = facts.get(StoredElections.TREE);
        if (bytes != null && SavedTreeCodec.read(bytes) == null) {
            throw new CorruptException(StoredElections.TREE + " is malformed");
        }
        return new RestoredState(
                fact(INCARNATION, -1),
                last,
                fact(WATERMARK, Version.NEVER),
                file.members.peers(),
                file.members.awaited(),
                file.members.dead(),
                entries,
                history == null
                        ? null
                        : new History(history.periods(), fact(HEARD, Version.NEVER), fact(REFUSED, 0) != 0));
    }

    private long fact(String name, long otherwise) throws CorruptException {
        byte[] bytes = facts.get(name);
        if (bytes != null && bytes.length != Long.BYTES) {
            throw new CorruptException(name + " is not a number");
        }
        return bytes == null ? otherwise : number(bytes);
    }

    private static long number(byte[] fact) {
        return ByteBuffer.wrap(fact).getLong();
    }

    private static byte[] bytes(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    @Override
    public ContentStore contents() {
        return contents;
    }

    @Override
    public DiscardedStore discarded() {
        return discarded;
    }

    @Override
    public OwnerKey owner() {
        return owner;
    }

    @Override
    public ElectionStore elections() {
        return electionStore;
    }

    @Override
    public RecordStore decisions() {
        return decisions;
    }

    @Override
    public RestoredState restored() {
        return restored;
    }

    @Override
    public void saveIncarnation(long incarnation) {
        synchronized (this) {
            facts.merge(
                    INCARNATION,
                    bytes(incarnation),
                    (saved, next) -> Member.isLater(number(next), number(saved)) ? next : saved);
        }
        changed();
        await(INCARNATION_TIMEOUT_MILLIS);
    }

    @Override
    public void track(Supplier<SavedState> source) {
        agent = source;
    }

    @Override
    public void onChange(Runnable next) {
        listener = next;
    }

    private void changed() {
        needsCommit = true;
        listener.run();
    }

    @Override
    public boolean isAtRest() {
        return saver.isAtRest();
    }

    @Override
    public void save() {
        saver.save();
    }

    @Override
    public CompletableFuture<Void> saved() {
        return saver.saved();
    }

    /** Makes the election state durable. A request may wait briefly for a sync, unless the disk is failing. */
    private final class ElectionSync implements StoredElections.Sync {
        @Override
        public boolean request(boolean mayWait) {
            if (isDurable()) {
                return true;
            }
            await(mayWait ? VOTE_TIMEOUT_MILLIS : 0);
            return isDurable();
        }

        @Override
        public boolean isFailing() {
            return saver.isFailing();
        }
    }

    private synchronized boolean isDurable() {
        return durable.equals(elections); // compares arrays by identity: every change creates a new one
    }

    private void await(long millis) {
        boolean healthy = !saver.isFailing();
        CompletableFuture<Void> saved = saver.saved();
        saver.save(); // no other writer can come while the event loop waits
        try {
            saved.get(healthy ? millis : 0, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean append(StoreFile file) throws IOException {
        Supplier<SavedState> source = agent;
        if (source == null) {
            return false;
        }
        SavedState saved = file.heartbeats.toWrite(source.get());
        boolean membersDue = file.members.isDue(saved, System.nanoTime())
                && !(file.members.isWritten(saved) && saved.tree().equals(tree));
        // read after the state, whose entries may refer to new large values
        if (needsCommit || membersDue) {
            return false;
        }
        Map<String, byte[]> progress = progress(saved);
        if (!file.append(saved, progress)) {
            return false;
        }
        synchronized (this) {
            facts.putAll(progress);
        }
        return true;
    }

    /** Returns the facts that change with the entries. */
    private static Map<String, byte[]> progress(SavedState saved) {
        return Map.of(
                LAST_VERSION, bytes(saved.lastVersion()),
                HEARD, bytes(saved.history().heardVersion()),
                WATERMARK, bytes(saved.state().watermark()),
                REFUSED, bytes(saved.history().refused() ? 1 : 0),
                HISTORY, saved.history().bytes().toArray());
    }

    /** H2 may commit at any time. The watermark and history follow the entries, or stale values would seem current. */
    @Override
    public void write(StoreFile file) {
        needsCommit = false;
        Supplier<SavedState> source = agent;
        Set<Hash> earlier = contents.hashes();
        SavedState saved;
        List<DiscardedValue> restorable;
        synchronized (discarded) {
            saved = source == null ? null : file.heartbeats.toWrite(source.get());
            restorable = discarded.all();
        }
        boolean membersDue = saved != null && file.members.isDue(saved, System.nanoTime());
        Map<String, byte[]> snapshot;
        synchronized (this) {
            if (saved != null) {
                facts.put(LAST_VERSION, bytes(saved.lastVersion()));
                facts.put(HEARD, bytes(saved.history().heardVersion()));
                if (membersDue && !saved.tree().equals(tree)) {
                    tree = saved.tree();
                    facts.put(StoredElections.TREE, SavedTreeCodec.write(tree));
                }
            }
            snapshot = Map.copyOf(facts);
            written = Map.copyOf(elections);
        }
        StoreFile.write(snapshot, file.facts);
        StoreFile.write(written, file.elections);
        file.write(decisions);
        if (saved != null) {
            file.write(saved, earlier, contents, restorable);
            synchronized (this) {
                facts.putAll(progress(saved));
                snapshot = Map.copyOf(facts);
            }
            StoreFile.write(snapshot, file.facts);
            if (membersDue) {
                file.members.write(saved, owner.id(), System.nanoTime());
            }
        }
    }

    @Override
    public boolean isComplete() {
        return agent != null;
    }

    @Override
    public synchronized void synced() {
        durable = written;
        decisions.synced();
    }

    @Override
    public boolean isFailing() {
        return saver.isFailing();
    }

    @Override
    public void close() {
        stop(true);
    }

    @Override
    public void abandon() {
        stop(false);
    }

    private void stop(boolean save) {
        try {
            saver.stop(save);
        } finally {
            claim.release();
        }
    }
}
