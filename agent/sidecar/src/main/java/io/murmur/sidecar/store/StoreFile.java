package io.murmur.sidecar.store;

import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.jspecify.annotations.Nullable;

/**
 * An open file of H2's MVStore. States are immutable tries, so the difference to the last one written costs only its own
 * length. After the file was opened again, everything is compared once. After a failure H2 closes the file, and a new object is
 * needed. Belongs to one thread at a time.
 */
final class StoreFile {
    private static final int PEERS_MAX = 64;
    private static final int CACHE_MEGABYTES = 1;

    /** Pages are small, because a write of one entry writes its whole page again. */
    private static final int PAGE_BYTES = 4_096;

    private static final int COMMIT_KILOBYTES = 4_096;

    /** The time in milliseconds until freed space is used again. The disk is synced by then. */
    private static final int RETENTION_MILLIS = 5_000;

    /** Chunks that are less full than this, in percent, are written again elsewhere. */
    private static final int FILL_PERCENT = 50;

    private static final int REWRITTEN_BYTES = 500_000;

    final MVMap<String, byte[]> facts;
    final MVMap<Long, byte[]> elections;
    final MVMap<String, byte[]> decisions;

    private final MVStore file;
    private final MVMap<byte[], byte[]> entries;
    private final MVMap<byte[], byte[]> homeEntries;
    private final MVMap<byte[], byte[]> peers;
    private final MVMap<Long, byte[]> dead;
    private final MVMap<byte[], byte[]> contents;
    private final MVMap<String, Long> times;
    /** The state that the maps hold. Null until the maps were compared with it. */
    private @Nullable State state;

    private @Nullable State home;
    private @Nullable Roster roster;
    private Set<Address> met = Set.of();
    private boolean decisionsWritten;

    /** Opens a file, which may be empty. */
    StoreFile(String name) {
        file = new MVStore.Builder()
                .fileName(name)
                .autoCommitDisabled()
                .autoCommitBufferSize(COMMIT_KILOBYTES)
                .cacheSize(CACHE_MEGABYTES)
                .pageSplitSize(PAGE_BYTES)
                .open();
        file.setRetentionTime(RETENTION_MILLIS);
        facts = file.openMap("facts");
        entries = file.openMap("entries");
        homeEntries = file.openMap("home");
        peers = file.openMap("peers");
        dead = file.openMap("dead");
        contents = file.openMap("contents");
        elections = file.openMap("elections");
        decisions = file.openMap("decisions");
        times = file.openMap("times");
    }

    /** Returns when the file was created, by the wall clock. Returns 0 for a file of an older release. */
    long createdMillis() {
        return times.getOrDefault("created", 0L);
    }

    void created(long epochMillis) {
        times.put("created", epochMillis);
    }

    /** Returns the version of the file. Each commit makes the next one. */
    long version() {
        return file.getCurrentVersion();
    }

    // --- reading ---------------------------------------------------------------------------------------------------

    List<Entry> entries(Hasher hasher) throws CorruptException {
        List<Entry> found = new ArrayList<>();
        for (MVMap<byte[], byte[]> map : List.of(entries, homeEntries)) {
            for (byte[] bytes : map.values()) {
                Entry.Decoding decoding = Entry.decode(bytes, 0, bytes.length, hasher, Limits.DEFAULT);
                if (!(decoding instanceof Entry.Decoding.Decoded(Entry entry))) {
                    throw new CorruptException("an entry is not one");
                }
                found.add(entry);
            }
        }
        return found;
    }

    List<Address> peers() {
        return peers.keySet().stream().map(AddressCodec::read).toList();
    }

    List<Departure> dead() {
        List<Departure> found = new ArrayList<>();
        dead.forEach((id, bytes) -> found.add(DepartureCodec.read(id, bytes)));
        return found;
    }

    void contents(ContentStore into, Hasher hasher) {
        for (byte[] content : contents.values()) {
            Bytes bytes = Bytes.copyOf(content, 0, content.length);
            into.restore(hasher.value(content, 0, content.length), bytes);
        }
    }

    // --- writing ---------------------------------------------------------------------------------------------------

    /** Changes the map to exactly these pairs. */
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

    void write(DecisionMemory memory) {
        memory.write(decisions, decisionsWritten);
        decisionsWritten = true;
    }

    /**
     * Writes long values before the entries that refer to them.
     *
     * @param self the agent's own id
     */
    void write(SavedState held, ContentStore values, long self) {
        write(values);
        write(state, held.state(), entries);
        write(home, held.home(), homeEntries);
        state = held.state();
        home = held.home();
        if (held.roster() != roster) {
            roster = held.roster();
            write(held.roster(), self);
            write(DepartureCodec.bytes(held.dead()), dead);
        }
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
        before.trie().forEachMissing(after.trie(), entry -> map.put(place(entry.key()), bytes(entry)));
        after.trie().forEachMissing(before.trie(), entry -> {
            if (after.get(entry.key()) == null) {
                map.remove(place(entry.key()));
            }
        });
    }

    private static void compare(State wanted, MVMap<byte[], byte[]> map) {
        for (byte[] place : List.copyOf(map.keySet())) {
            if (wanted.get(Hash.read(place, 0)) == null) {
                map.remove(place);
            }
        }
        wanted.trie().forEach(entry -> {
            byte[] place = place(entry.key());
            byte[] bytes = bytes(entry);
            if (!Arrays.equals(map.get(place), bytes)) {
                map.put(place, bytes);
            }
        });
    }

    /** Writes the difference only. Values never change, so their hashes are enough to find it. */
    private void write(ContentStore values) {
        Set<Hash> held = values.hashes();
        for (byte[] place : List.copyOf(contents.keySet())) {
            if (!held.remove(Hash.read(place, 0))) {
                contents.remove(place);
            }
        }
        for (Hash fresh : held) {
            Bytes bytes = values.get(fresh);
            if (bytes != null) {
                contents.put(place(fresh), bytes.toArray());
            }
        }
    }

    /** Writes the peers that the agent knows. If it knows none, the old ones stay, except those that have left. */
    private void write(Roster known, long self) {
        Set<Address> live = new LinkedHashSet<>();
        known.any(member -> {
            if (member.status().live() && member.id() != self) {
                live.add(member.address());
            }
            return live.size() >= PEERS_MAX;
        });
        if (!live.isEmpty() && !live.equals(met)) {
            met = live;
            Set<Address> gone = new HashSet<>(peers());
            gone.removeAll(live);
            gone.forEach(address -> peers.remove(AddressCodec.bytes(address)));
            live.forEach(address -> peers.putIfAbsent(AddressCodec.bytes(address), new byte[0]));
        } else if (live.isEmpty()) {
            met = Set.of();
            known.forEach(member -> {
                if (member.status() == Status.LEFT) {
                    peers.remove(AddressCodec.bytes(member.address()));
                }
            });
        }
    }

    private static byte[] bytes(Entry entry) {
        byte[] bytes = new byte[entry.encodedLength()];
        entry.encode(bytes, 0);
        return bytes;
    }

    private static byte[] place(Hash key) {
        byte[] bytes = new byte[Hash.BYTES];
        key.write(bytes, 0);
        return bytes;
    }

    // --- the disk --------------------------------------------------------------------------------------------------

    /** Hands the changes to the system. Returns whether there were any. */
    boolean commit() {
        boolean changed = file.hasUnsavedChanges();
        if (changed) {
            file.commit();
        }
        return changed;
    }

    /** Waits until everything committed would survive a crash of the machine. */
    void sync() {
        file.sync();
    }

    /** Moves some scattered data together, so that the file stays about as small as its data. */
    void tidy() {
        file.compact(FILL_PERCENT, REWRITTEN_BYTES);
    }

    void close() {
        file.close(0);
    }

    /** Closes the file as it is. */
    void abandon() {
        file.closeImmediately();
    }
}
