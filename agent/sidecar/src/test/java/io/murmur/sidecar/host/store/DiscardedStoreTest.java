package io.murmur.sidecar.host.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.os.health.Troubles;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiscardedStoreTest {
    private final Hasher hasher = new Hasher();
    private final DiscardedStore memory = new EphemeralStore(0).discarded();

    private static DiscardedValue value(String key, long sinceMillis) {
        return new DiscardedValue(SavedStates.entry(5, key, "v"), null, sinceMillis);
    }

    @Test
    void aValueIsOnDiskWithItsContentThroughAFullDiskAndRestarts(@TempDir Path directory) throws StoreException {
        Bytes content = Bytes.utf8("large");
        Hash hash = hasher.value(content.toArray(), 0, content.length());
        Entry entry = Entry.reference(new Origin(5, 1, Scope.SWARM), SavedStates.bytes("k"), hash, 5, hasher);
        List<DiscardedValue> values = List.of(new DiscardedValue(entry, SavedStates.entry(6, "ttl", "r"), 7));
        try (DiskStore store = FaultyDisk.store(directory, new Troubles())) {
            store.contents().put(hash, content);
            save(store, List.of(entry));
            FaultyDisk.inject(FaultyDisk.Fault.FULL);
            store.discarded().add(values, 0);
            assertThrows(CompletionException.class, () -> save(store, List.of()));
            store.abandon();
        }
        try (DiskStore store = FaultyDisk.store(directory, new Troubles())) {
            assertEquals(List.of(entry), store.restored().entries());
            store.discarded().add(values, 0);
            store.contents().evict(_ -> false);
            save(store, List.of());
        }
        try (DiskStore store = FaultyDisk.store(directory, new Troubles())) {
            store.contents().evict(_ -> false);
            assertEquals(values, store.discarded().all());
            assertEquals(content, store.contents().get(hash));
            store.discarded().remove(values.getFirst());
            store.contents().evict(_ -> false);
            save(store, List.of());
        }
        try (DiskStore store = FaultyDisk.store(directory, new Troubles())) {
            assertEquals(List.of(), store.discarded().all());
            assertNull(store.contents().get(hash));
        }
    }

    private static void save(DiskStore store, List<Entry> entries) {
        store.track(() -> SavedStates.of(State.of(entries), 6));
        store.saved().join();
    }

    @Test
    void aValueLeavesOnceTheStateHasItOrSupersedesIt() {
        memory.add(List.of(value("same", 0), value("newer", 0), value("deleted", 0), value("older", 0)), 0);
        State state = State.of(List.of(value("same", 0).entry(), SavedStates.entry(4, "older", "v")));
        memory.onPublished(state);
        Entry tombstone = Entry.tombstone(new Origin(6, 1, Scope.SWARM), SavedStates.bytes("deleted"), hasher);
        memory.onPublished(state.apply(List.of(SavedStates.entry(6, "newer", "v"), tombstone)));
        assertEquals(List.of(value("older", 0)), memory.all());
    }

    @Test
    void theOldestValuesMakeRoom() {
        long room = 2 * value("a", 0).memoryBytes();
        assertEquals(0, memory.add(List.of(value("a", 2), value("b", 1)), room));
        assertEquals(1, memory.add(List.of(value("c", 3)), room));
        assertEquals(Set.of(value("a", 2), value("c", 3)), Set.copyOf(memory.all()));
    }

    @Test
    void theFormatIsFixed() throws CorruptException {
        String fixture =
                "0000000000000007000000000000000005000000000000000108000100016b76000000000000000006000000000000000108000100017472";
        DiscardedValue value = new DiscardedValue(SavedStates.entry(5, "k", "v"), SavedStates.entry(6, "t", "r"), 7);
        assertEquals(fixture, HexFormat.of().formatHex(value.encode()));
        assertEquals(value, DiscardedValue.decode(HexFormat.of().parseHex(fixture), hasher));
        assertThrows(CorruptException.class, () -> DiscardedValue.decode(new byte[9], hasher));
    }
}
