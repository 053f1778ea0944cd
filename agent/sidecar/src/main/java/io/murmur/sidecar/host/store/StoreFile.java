package io.murmur.sidecar.host.store;

import static java.util.stream.Collectors.toCollection;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.jspecify.annotations.Nullable;

/**
 * An open H2 MVStore file. States are immutable tries, so diffing against the last one written costs time proportional
 * to the change. The first write after opening compares everything. H2 closes the file after a failure, so the caller
 * needs a new instance. Not thread-safe.
 */
final class StoreFile {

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

    /** Opens a file, which may be empty. */
    StoreFile(String name) {
        file = new MVStore.Builder()
                .adoptFileStore(new OrderedFileStore(name, CACHE_MEGABYTES, PAGE_BYTES))
                .autoCommitDisabled()
                .autoCommitBufferSize(COMMIT_KILOBYTES)
                .open();
        file.setVersionsToKeep(OrderedFileStore.VERSIONS_KEPT);
        // Versions protect freed space. With 0, H2 would keep every chunk whose time the clock has not reached.
        file.setRetentionTime(-1);
        openedBytes = file.getFileStore().size();
        facts = file.openMap("facts");
        entries = file.openMap("entries");
        homeEntries = file.openMap("home");
        members = new StoredMembers(file);
        contents = file.openMap("contents");
        elections = file.openMap("elections");
        decisions = file.openMap("decisions");
        discarded = file.openMap("discarded");
        times = file.openMap("times");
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
        Set<Hash> unused = addContents(values);
        unused.removeAll(earlier);
        Set<Hash> obsolete = restorable == discardedWritten ? Set.of() : addDiscarded(restorable);
        write(state, held.state(), entries);
        write(home, held.home(), homeEntries);
        state = held.state();
        home = held.home();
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

    @SuppressWarnings("ReferenceEquality") // compared by identity, because equals would hash both states
    private static void write(@Nullable State before, State after, MVMap<byte[], byte[]> map) {
        if (before == after) {
            return;
        }
        if (before == null) {
            compare(after, map);
            return;
        }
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
        // in the map's order, each page is read and written once
        added.sort(Comparator.comparingLong(Entry::version));
        removed.sort(Comparator.comparingLong(Entry::version));
        added.forEach(entry -> map.put(storageKey(entry), entry.encode()));
        removed.forEach(entry -> map.remove(storageKey(entry)));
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

    /** Blocks until all commits are durable. */
    void sync() {
        file.sync();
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
        file.close(0);
    }

    /** Closes the file without writing anything. */
    void abandon() {
        file.closeImmediately();
    }
}
