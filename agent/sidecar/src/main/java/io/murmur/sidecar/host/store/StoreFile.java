package io.murmur.sidecar.host.store;

import static java.nio.ByteBuffer.wrap;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.toCollection;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.store.Journal.Change;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.jspecify.annotations.Nullable;

/**
 * An open H2 MVStore file with its {@link Journal}. States are immutable tries, so diffing against the last one written costs time proportional
 * to the change. The first write after opening compares everything. H2 closes the file after a failure, so the caller
 * needs a new instance. Not thread-safe.
 */
final class StoreFile {
    static final String INCARNATION = "incarnation";
    static final String SECRET = "secret";

    private static final String JOURNAL = "journal";

    // the numbers of the maps in the journal
    private static final int ENTRIES = 0;
    private static final int HOME = 1;
    private static final int FACTS = 2;

    /** Added to a map's number if the replay must seal the entry. */
    private static final int UNSEALED = 4;

    private static final int CACHE_MEGABYTES = 1;
    private static final int STORAGE_KEY_BYTES = Long.BYTES + Hash.BYTES;

    /** Small, because writing one entry rewrites its entire page. */
    private static final int PAGE_BYTES = 4_096;

    private static final int COMMIT_KILOBYTES = 4_096;

    /** Chunks with a lower fill rate are compacted. */
    private static final int FILL_PERCENT = 50;

    private static final int REWRITTEN_BYTES = 500_000;

    /** A larger file with a lower fill rate is worth a rewrite. */
    private static final long SPARSE_BYTES = 8 << 20;

    private static final int SPARSE_PERCENT = 25;

    final MVMap<String, byte[]> facts;
    final MVMap<Long, byte[]> elections;
    final MVMap<String, byte[]> decisions;
    final StoredMembers members;
    final Heartbeats heartbeats = new Heartbeats();

    private final MVStore file;
    private final long openedBytes;
    private final MVMap<byte[], byte[]> entries;
    private final MVMap<byte[], byte[]> homeEntries;

    private final MVMap<byte[], byte[]> contents;
    private final MVMap<byte[], byte[]> discarded;
    private final MVMap<String, Long> times;
    private final Journal journal;

    /** The id of the journal's records, while the last commit is synced and has everything else. */
    private @Nullable Long journalId;

    private long syncedVersion = -1;

    /** The state of the journal's last record, or null if it has none. */
    private @Nullable SavedState journaled;

    private Map<String, byte[]> journaledFacts = Map.of();

    /** The state that the maps contain, or null until they have been compared with one. */
    private @Nullable State state;

    private @Nullable State home;

    private @Nullable List<DiscardedValue> discardedWritten;
    private boolean decisionsWritten;

    /** The keys of {@link #contents}, once they are read. Listing that map reads all its values from the disk. */
    private @Nullable Set<Hash> contentsWritten;

    /** Whether the next commit contains a compaction. */
    private boolean compacted;

    /** One pass over the file for each change. A compaction leaves garbage itself, so a small file would never rest. */
    private long compactionsLeft;

    /** Opens a file, which may be empty, and replays its journal. */
    StoreFile(DataDirectory dataDir, Path path) throws IOException {
        file = new MVStore.Builder()
                .adoptFileStore(new OrderedFileStore(dataDir.name(path), CACHE_MEGABYTES, PAGE_BYTES))
                .autoCommitDisabled()
                .autoCommitBufferSize(COMMIT_KILOBYTES)
                .open();
        file.setVersionsToKeep(OrderedFileStore.VERSIONS_KEPT);
        // Versions protect freed space. With 0, H2 would keep every chunk whose time the clock has not reached.
        file.setRetentionTime(-1);
        openedBytes = file.getFileStore().size();
        facts = file.openMap("facts");
        entries = ByteArrayType.openMap(file, "entries");
        homeEntries = ByteArrayType.openMap(file, "home");
        members = new StoredMembers(file);
        contents = ByteArrayType.openMap(file, "contents");
        elections = file.openMap("elections");
        decisions = file.openMap("decisions");
        discarded = ByteArrayType.openMap(file, "discarded");
        times = file.openMap("times");
        journal = new Journal(dataDir);
        try {
            if (times.containsKey(JOURNAL)) {
                replay(journal.read(currentJournalId()));
            }
        } catch (IOException | RuntimeException e) {
            abandon();
            throw e;
        }
    }

    private void replay(List<Change> changes) {
        Hasher hasher = new Hasher();
        OwnerKey owner = null;
        for (Change change : changes) {
            byte[] key = change.key().array();
            byte[] value = change.value().array();
            if (change.map() >= UNSEALED
                    && Entry.decode(value, 0, value.length, hasher, Limits.DEFAULT)
                            instanceof Entry.Decoding.Decoded(Entry entry)) {
                owner = owner == null ? OwnerKey.of(Objects.requireNonNull(facts.get(SECRET)), hasher) : owner;
                value = entry.sealed(owner.seal(entry.contentHash())).encode();
            }
            MVMap<byte[], byte[]> map = change.map() % UNSEALED == HOME ? homeEntries : entries;
            if (change.map() == FACTS) {
                facts.put(new String(key, US_ASCII), value);
            } else if (value.length == 0) {
                map.remove(key);
            } else {
                map.put(key, value);
            }
        }
        if (!changes.isEmpty()) {
            times.remove(JOURNAL);
        }
    }

    /** A release without a journal saves a new incarnation at its start, and so outdates one that a crash has left. */
    private long currentJournalId() {
        return times.getOrDefault(JOURNAL, 0L) + Arrays.hashCode(facts.get(INCARNATION));
    }

    /**
     * Appends the changed entries and some facts to the journal, where {@link #syncJournal} makes them durable. Returns
     * false if they need a commit instead.
     */
    boolean append(SavedState held, Map<String, byte[]> progress) throws IOException {
        if (journalId == null || state == null || home == null) {
            return false;
        }
        Difference shared = Difference.of(journaled == null ? state : journaled.state(), held.state());
        Difference own = Difference.of(journaled == null ? home : journaled.home(), held.home());
        if (shared.bytes() + own.bytes() > Journal.BYTES_MAX) {
            return false;
        }
        List<Change> changes = new ArrayList<>();
        shared.addTo(changes, ENTRIES);
        own.addTo(changes, HOME);
        progress.forEach((name, value) -> {
            if (!Arrays.equals(value, journaledFacts.getOrDefault(name, facts.get(name)))) {
                changes.add(new Change(FACTS, wrap(name.getBytes(US_ASCII)), wrap(value)));
            }
        });
        if (changes.isEmpty()) {
            return true;
        }
        boolean fits = journal.append(journalId, changes);
        if (fits) {
            journaled = held;
            journaledFacts = progress;
        }
        return fits;
    }

    void syncJournal() throws IOException {
        journal.sync();
    }

    /** Moves the journal's changes into the maps. Call it before any other write. */
    void applyJournal() throws IOException {
        journalId = null;
        if (journaled != null) {
            journal.rewind();
            writeEntries(journaled);
            facts.putAll(journaledFacts);
            times.remove(JOURNAL);
            journaled = null;
            journaledFacts = Map.of();
        }
    }

    /** Returns the file's creation time by the wall clock, or 0 for a file of an older release. */
    long createdMillis() {
        return times.getOrDefault("created", 0L);
    }

    void created(long epochMillis) {
        times.put("created", epochMillis);
    }

    /** Returns the file's version, which each commit increments. */
    long version() {
        return file.getCurrentVersion();
    }

    List<Entry> entries(Hasher hasher) throws CorruptException {
        List<Entry> found = new ArrayList<>();
        for (MVMap<byte[], byte[]> map : List.of(entries, homeEntries)) {
            for (byte[] bytes : map.values()) {
                Entry.Decoding decoding = Entry.decode(bytes, 0, bytes.length, hasher, Limits.DEFAULT);
                if (!(decoding instanceof Entry.Decoding.Decoded(Entry entry))) {
                    throw new CorruptException("it contains a malformed entry");
                }
                found.add(entry);
            }
        }
        return found;
    }

    List<DiscardedValue> discarded(Hasher hasher) throws CorruptException {
        List<DiscardedValue> found = new ArrayList<>();
        for (byte[] bytes : discarded.values()) {
            found.add(DiscardedValue.decode(bytes, hasher));
        }
        return found;
    }

    void contents(ContentStore into, Hasher hasher) {
        for (byte[] content : contents.values()) {
            Bytes bytes = Bytes.copyOf(content, 0, content.length);
            into.restore(hasher.value(content, 0, content.length), bytes);
        }
    }

    /** Makes the map equal to {@code wanted}, writing only the differences. */
    static <K> void write(Map<K, byte[]> wanted, MVMap<K, byte[]> map) {
        for (K key : List.copyOf(map.keySet())) {
            if (!wanted.containsKey(key)) {
                map.remove(key);
            }
        }
        wanted.forEach((key, bytes) -> {
            if (!Arrays.equals(map.get(key), bytes)) {
                map.put(key, bytes);
            }
        });
    }

    void write(StoredDecisions memory) {
        memory.write(decisions, decisionsWritten);
        decisionsWritten = true;
    }

    /**
     * Writes large values before the entries that refer to them, and a value to one map before it leaves another.
     *
     * @param earlier the large values from before the state was read. It may refer to one that was swept since
     */
    @SuppressWarnings("ReferenceEquality") // the list is the same until it changes
    void write(SavedState held, Set<Hash> earlier, ContentStore values, List<DiscardedValue> restorable) {
        if (state == null || !times.containsKey(JOURNAL)) {
            // also at the first write, because records of an earlier run may follow an incomplete one
            times.put(JOURNAL, new SecureRandom().nextLong());
        }
        Set<Hash> unused = addContents(values);
        unused.removeAll(earlier);
        Set<Hash> obsolete = restorable == discardedWritten ? Set.of() : addDiscarded(restorable);
        writeEntries(held);
        obsolete.forEach(key -> discarded.remove(key.toArray()));
        discardedWritten = restorable;
        for (Hash content : unused) {
            contents.remove(content.toArray());
            contentsWritten().remove(content);
        }
    }

    /** Returns the other keys of the map. */
    private Set<Hash> addDiscarded(List<DiscardedValue> values) {
        Set<Hash> others = new HashSet<>();
        discarded.keySet().forEach(key -> others.add(Hash.read(key, 0)));
        Set<DiscardedValue> written = discardedWritten == null ? Set.of() : new HashSet<>(discardedWritten);
        values.forEach(value -> others.remove(value.entry().key()));
        values.stream()
                .filter(value -> !written.contains(value))
                .sorted(Comparator.comparing(value -> value.entry().key())) // writes each page once
                .forEach(value -> discarded.put(value.entry().key().toArray(), value.encode()));
        return others;
    }

    private void writeEntries(SavedState held) {
        write(state, held.state(), entries);
        write(home, held.home(), homeEntries);
        state = held.state();
        home = held.home();
    }

    private static void write(@Nullable State before, State after, MVMap<byte[], byte[]> map) {
        if (before == null) {
            compare(after, map);
        } else {
            Difference.of(before, after).applyTo(map);
        }
    }

    private record Difference(List<Entry> added, List<Entry> removed) {
        static Difference of(State before, State after) {
            List<Entry> added = new ArrayList<>();
            List<Entry> removed = new ArrayList<>();
            before.trie().forEachChange(after.trie(), (old, successor) -> {
                if (successor != null) {
                    added.add(successor);
                }
                if (old != null && (successor == null || successor.version() != old.version())) {
                    removed.add(old);
                }
            });
            return new Difference(added, removed);
        }

        long bytes() {
            return added.stream().mapToLong(Entry::knownLength).sum() + (long) STORAGE_KEY_BYTES * removed.size();
        }

        /** Leaves deferred seals out. Forcing them would end each batch, and every peer would verify every write. */
        void addTo(List<Change> changes, int map) {
            for (Entry entry : added) {
                byte[] value = new byte[entry.knownLength()];
                if (entry.hasDeferredSeal()) {
                    entry.encodeUnsealed(value, 0);
                } else {
                    entry.encode(value, 0);
                }
                changes.add(new Change(
                        map + (entry.hasDeferredSeal() ? UNSEALED : 0), wrap(storageKey(entry)), wrap(value)));
            }
            removed.forEach(entry -> changes.add(new Change(map, wrap(storageKey(entry)), ByteBuffer.allocate(0))));
        }

        void applyTo(MVMap<byte[], byte[]> map) {
            // in the map's order, each page is read and written once
            added.sort(Comparator.comparingLong(Entry::version));
            removed.sort(Comparator.comparingLong(Entry::version));
            added.forEach(entry -> map.put(storageKey(entry), entry.encode()));
            removed.forEach(entry -> map.remove(storageKey(entry)));
        }
    }

    private static void compare(State wanted, MVMap<byte[], byte[]> map) {
        List<byte[]> obsolete =
                map.keySet().stream().filter(key -> !isStorageKey(key, wanted)).toList();
        List<Entry> entries = new ArrayList<>(wanted.size());
        wanted.trie().forEach(entries::add);
        entries.sort(Comparator.comparingLong(Entry::version)); // reads each page once
        for (Entry entry : entries) {
            byte[] key = storageKey(entry);
            byte[] bytes = entry.encode();
            if (!Arrays.equals(map.get(key), bytes)) {
                map.put(key, bytes);
            }
        }
        obsolete.forEach(map::remove);
    }

    /**
     * Returns an entry's version, followed by its key's hash. New entries thus share the last pages of the map, instead
     * of rewriting one page each. H2 may commit at any time, so write an entry before removing its predecessor: if both
     * are read, the merge keeps the newer.
     */
    private static byte[] storageKey(Entry entry) {
        byte[] key =
                ByteBuffer.allocate(STORAGE_KEY_BYTES).putLong(entry.version()).array();
        entry.key().write(key, Long.BYTES);
        return key;
    }

    /** Returns whether this is the storage key of an entry in a state. Earlier releases used only the key's hash. */
    private static boolean isStorageKey(byte[] key, State state) {
        Entry entry = key.length == STORAGE_KEY_BYTES ? state.get(Hash.read(key, Long.BYTES)) : null;
        return entry != null && entry.version() == ByteBuffer.wrap(key).getLong();
    }

    /** Returns the other keys of the map. Values are immutable, so comparing hashes suffices. */
    private Set<Hash> addContents(ContentStore values) {
        Set<Hash> others = new HashSet<>(contentsWritten());
        for (Hash content : values.hashes()) {
            Bytes fresh = others.remove(content) ? null : values.get(content);
            if (fresh != null) {
                contents.put(content.toArray(), fresh.toArray());
                contentsWritten().add(content);
            }
        }
        return others;
    }

    private Set<Hash> contentsWritten() {
        if (contentsWritten == null) {
            contentsWritten =
                    contents.keySet().stream().map(key -> Hash.read(key, 0)).collect(toCollection(HashSet::new));
        }
        return contentsWritten;
    }

    /** Writes the changes, which are durable after the next commit or sync. Returns whether there were any. */
    boolean commit() {
        boolean changed = file.hasUnsavedChanges();
        if (changed) {
            file.commit();
            if (!compacted) {
                compactionsLeft = 1 + file.getFileStore().size() / REWRITTEN_BYTES;
            }
        }
        compacted = false;
        return changed;
    }

    /** Blocks until all commits are durable. Returns false if they were already. */
    boolean sync() {
        boolean needed = syncedVersion != version();
        if (needed) {
            file.sync();
            syncedVersion = version();
        }
        journalId = currentJournalId();
        return needed;
    }

    /** Does a bounded amount of compaction, so that the file stays close to the size of its data. Returns whether there was any to do. */
    boolean compact() {
        compacted = compactionsLeft > 0 && file.compact(FILL_PERCENT, REWRITTEN_BYTES);
        compactionsLeft -= compacted ? 1 : 0;
        return compacted;
    }

    /** Returns whether the file is mostly unused. It must have doubled since it was opened, so a failed rewrite is not repeated. */
    boolean isSparse() {
        return file.getFileStore().size() > Math.max(SPARSE_BYTES, 2 * openedBytes)
                && file.getFillRate() * file.getFileStore().getChunksFillRate() < 100 * SPARSE_PERCENT;
    }

    void close() {
        journal.close();
        file.close(0);
    }

    /** Closes the file without writing anything. */
    void abandon() {
        journal.close();
        file.closeImmediately();
    }
}
