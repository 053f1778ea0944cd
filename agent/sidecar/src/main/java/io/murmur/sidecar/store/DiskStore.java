package io.murmur.sidecar.store;

import io.murmur.hierarchical.group.ElectionStore;
import io.murmur.hierarchical.voting.chain.DecisionStore;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.health.Troubles;
import io.murmur.sidecar.security.OwnerKey;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/**
 * A store in one file. All of its data is in this process too, and a {@link Saver} writes the differences to the file. So
 * nothing is lost while the disk fails, as long as the process lives.
 */
public final class DiskStore implements Store, Saver.Memory {
    private static final String FORMAT = "murmur-store-2";
    private static final String SECRET = "secret";
    private static final String INCARNATION = "incarnation";
    private static final String LAST_VERSION = "lastVersion";
    private static final String WATERMARK = "watermark";

    /** The longest time that the agent's loop waits for a vote to reach the disk. A candidate asks again after 50 ms. */
    private static final long VOTE_MILLIS = 25;

    private static final long INCARNATION_MILLIS = 2_000;

    private final ContentStore contents;
    private final ElectionStore keeper;
    private final DecisionMemory decisions;
    private final OwnerKey owner;
    private final RestoredState restored;
    private final Saver saver;

    // guarded by this
    private final Map<String, byte[]> facts;
    private final Map<Long, byte[]> elections;
    private Map<Long, byte[]> written = Map.of();
    private Map<Long, byte[]> safe = Map.of();
    private @Nullable Supplier<SavedState> agent;

    private DiskStore(
            DataDirectory folder, StoreFile file, long contentBytesMax, Duration eraseAfter, Troubles troubles)
            throws CorruptException {
        Hasher hasher = new Hasher();
        facts = new HashMap<>(file.facts);
        elections = new HashMap<>(file.elections);
        owner = owner(hasher);
        contents = new ContentStore(contentBytesMax);
        file.contents(contents, hasher);
        restored = restore(file, hasher);
        keeper = new StoredElections(elections, facts, this::safe, this);
        decisions = new DecisionMemory(file.decisions, () -> await(VOTE_MILLIS));
        saver = new Saver(folder, file, this, troubles, eraseAfter);
    }

    /** Opens a store whose file holds a deleted value for {@code eraseAfter} at most. */
    public static DiskStore open(Path directory, long contentBytesMax, Duration eraseAfter, Troubles troubles)
            throws StoreException {
        return open(new DataDirectory(directory, ""), contentBytesMax, eraseAfter, troubles);
    }

    static DiskStore open(DataDirectory folder, long contentBytesMax, Duration eraseAfter, Troubles troubles)
            throws StoreException {
        DiskStore store = use(folder, file -> new DiskStore(folder, file, contentBytesMax, eraseAfter, troubles));
        store.saver.start();
        return store;
    }

    /**
     * Gives a directory to an agent with a new key pair. The entries stay. The group, the elections and the decisions of the old agent are
     * removed, because the new agent has not voted yet.
     */
    public static void renewIdentity(Path directory) throws StoreException {
        DataDirectory folder = new DataDirectory(directory, "");
        use(folder, file -> {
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

    /** Uses an open file. */
    private interface Use<T> {
        T of(StoreFile file) throws CorruptException;
    }

    private static <T> T use(DataDirectory folder, Use<T> use) throws StoreException {
        StoreFile file = null;
        try {
            file = openFile(folder);
            return use.of(file);
        } catch (IOException e) {
            throw StoreException.inaccessible(folder.path(), "cannot be used: " + StoreException.why(e), e);
        } catch (CorruptException | ClassCastException e) {
            abandon(file);
            throw StoreException.corrupt(folder.path(), String.valueOf(e.getMessage()), e);
        } catch (MVStoreException e) {
            abandon(file);
            throw StoreException.of(folder.path(), e);
        }
    }

    private static void abandon(@Nullable StoreFile file) {
        if (file != null) {
            file.abandon();
        }
    }

    private static StoreFile openFile(DataDirectory folder) throws StoreException, IOException, CorruptException {
        Files.createDirectories(folder.path());
        Path path = folder.file();
        if (!Files.exists(path)) {
            return Saver.create(folder, new Birth());
        }
        if (Files.size(path) == 0) {
            throw new CorruptException("it is empty");
        }
        if (!Files.isWritable(path)) {
            throw StoreException.inaccessible(
                    folder.path(), "agent.mv cannot be written: give the agent's user the right to write it", null);
        }
        DataDirectory.restrict(path);
        long noted = folder.noted();
        StoreFile file = new StoreFile(folder.name(path));
        if (file.version() < noted) {
            file.abandon();
            String copy =
                    Files.exists(folder.note()) ? ", or it is an older copy (to use that, delete agent.version)" : "";
            throw new CorruptException("its end is missing" + copy);
        }
        return file;
    }

    /** The first data of a new agent. */
    private static final class Birth implements Saver.Memory {
        @Override
        public void write(StoreFile file) {
            OwnerKey fresh = OwnerKey.generate(new SecureRandom(), new Hasher());
            file.facts.put("format", FORMAT.getBytes(StandardCharsets.US_ASCII));
            file.facts.put(SECRET, fresh.secret());
        }

        @Override
        public boolean isWhole() {
            return true;
        }

        @Override
        public void synced() {}
    }

    private OwnerKey owner(Hasher hasher) throws CorruptException {
        byte[] format = facts.get("format");
        byte[] secret = facts.get(SECRET);
        if (format == null || !FORMAT.equals(new String(format, StandardCharsets.US_ASCII))) {
            throw new CorruptException("its format is not " + FORMAT);
        }
        if (secret == null || secret.length != OwnerKey.SECRET_BYTES) {
            throw new CorruptException("the agent's secret is not there");
        }
        return OwnerKey.of(secret, hasher);
    }

    private RestoredState restore(StoreFile file, Hasher hasher) throws CorruptException {
        List<Entry> entries = file.entries(hasher);
        long last = fact(LAST_VERSION, Version.NEVER);
        for (Entry entry : entries) {
            last = Math.max(last, entry.version());
        }
        return new RestoredState(
                fact(INCARNATION, -1), last, fact(WATERMARK, Version.NEVER), file.peers(), file.dead(), entries);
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
    public OwnerKey owner() {
        return owner;
    }

    @Override
    public ElectionStore keeper() {
        return keeper;
    }

    @Override
    public DecisionStore decisions() {
        return decisions;
    }

    @Override
    public RestoredState restored() {
        return restored;
    }

    // --- what is to be kept ----------------------------------------------------------------------------------------

    @Override
    public void incarnation(long incarnation) {
        synchronized (this) {
            facts.merge(
                    INCARNATION,
                    bytes(incarnation),
                    (held, next) -> Member.isLater(number(next), number(held)) ? next : held);
        }
        await(INCARNATION_MILLIS);
    }

    @Override
    public synchronized void follow(Supplier<SavedState> holder) {
        agent = holder;
    }

    @Override
    public void save() {
        saver.save();
    }

    @Override
    public CompletableFuture<Void> saved() {
        return saver.saved();
    }

    /** Returns whether all data about elections is on the disk. Waits a little for that, unless the disk fails. */
    private boolean safe() {
        if (isSafe()) {
            return true;
        }
        await(VOTE_MILLIS);
        return isSafe();
    }

    private synchronized boolean isSafe() {
        return safe.equals(elections); // by identity: what changes gets a new array
    }

    private void await(long millis) {
        boolean patient = !saver.fails();
        CompletableFuture<Void> saved = saver.saved();
        try {
            saved.get(patient ? millis : 0, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    // --- on the thread that saves ----------------------------------------------------------------------------------

    /** Writes the watermark before the entries, because entries that were collected behind it must not come back. */
    @Override
    public void write(StoreFile file) {
        Supplier<SavedState> source;
        synchronized (this) {
            source = agent;
        }
        SavedState held = source == null ? null : source.get();
        Map<String, byte[]> known;
        synchronized (this) {
            if (held != null) {
                facts.put(LAST_VERSION, bytes(held.lastVersion()));
                facts.put(WATERMARK, bytes(held.state().watermark()));
            }
            known = Map.copyOf(facts);
            written = Map.copyOf(elections);
        }
        StoreFile.write(known, file.facts);
        StoreFile.write(written, file.elections);
        file.write(decisions);
        if (held != null) {
            file.write(held, contents, owner.id());
        }
    }

    @Override
    public synchronized boolean isWhole() {
        return agent != null;
    }

    @Override
    public synchronized void synced() {
        safe = written;
        decisions.synced();
    }

    // --- the end ---------------------------------------------------------------------------------------------------

    @Override
    public void close() {
        saver.end(true);
    }

    @Override
    public void abandon() {
        saver.end(false);
    }
}
