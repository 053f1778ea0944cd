package io.murmur.sidecar.host.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.store.FaultyDisk.Fault;
import io.murmur.sidecar.os.health.Troubles;
import java.nio.file.Path;
import java.util.Map;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class StoredDecisionsTest {
    private static final Bytes ONE = Bytes.of(new byte[] {1});
    private static final Bytes TWO = Bytes.of(new byte[] {2, 2});

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void repairDisk() {
        FaultyDisk.inject(Fault.NONE);
    }

    private DiskStore open() throws StoreException {
        DiskStore store = FaultyDisk.store(directory, new Troubles());
        store.track(() -> SavedStates.of(SavedStates.EMPTY, 0));
        return store;
    }

    /** Retries until the changes are durable, as a voter does. */
    private static void keep(DiskStore store, Map<String, Bytes> changes) {
        while (!store.decisions().persist(changes)) {
            store.saved().join();
        }
    }

    @Test
    void savedRecordsSurviveACrash() throws StoreException {
        DiskStore first = open();
        keep(first, Map.of("state", ONE, "ballot/1", ONE));
        keep(first, Map.of("state", TWO, "ballot/1", Bytes.NONE, "ballot/2", TWO));
        first.abandon();
        DiskStore second = open();
        assertEquals(Map.of("state", TWO, "ballot/2", TWO), second.decisions().readAll());
        second.close();
        DiskStore.renewIdentity(directory);
        try (DiskStore another = open()) {
            assertEquals(Map.of(), another.decisions().readAll(), "a new agent has not voted");
        }
    }

    @Test
    void aRetryDoesNotWaitForLaterChanges() {
        StoredDecisions memory = new StoredDecisions(Map.of(), () -> {}, () -> {});
        assertFalse(memory.persist(Map.of("ballot/1", ONE)));
        try (MVStore file = MVStore.open(null)) {
            memory.write(file.openMap("decisions"), true);
        }
        memory.synced();

        assertFalse(memory.persist(Map.of("ballot/2", TWO)));

        assertTrue(memory.persist(Map.of("ballot/1", ONE)));
        assertFalse(memory.persist(Map.of("ballot/1", TWO)));
    }

    @Test
    void opensAFileWithoutADecisionsMap() throws StoreException {
        long id;
        try (DiskStore store = open()) {
            id = store.owner().id();
        }
        try (MVStore file = MVStore.open(directory.resolve("agent.mv").toString())) {
            file.removeMap("decisions");
        }
        try (DiskStore store = open()) {
            assertEquals(id, store.owner().id());
            assertEquals(Map.of(), store.decisions().readAll());
            keep(store, Map.of("state", ONE));
        }
    }

    @Test
    void savingFailsOnAFullDiskAndCatchesUpWhenSpaceIsFreed() throws StoreException {
        try (DiskStore store = open()) {
            RecordStore decisions = store.decisions();
            keep(store, Map.of("state", ONE));
            FaultyDisk.inject(Fault.FULL);
            assertFalse(decisions.persist(Map.of("state", TWO)));
            assertFalse(decisions.persist(Map.of("state", TWO)));
            FaultyDisk.inject(Fault.NONE);
            store.saved().join();
            assertTrue(decisions.persist(Map.of("state", TWO)));
        }
        try (DiskStore store = open()) {
            assertEquals(Map.of("state", TWO), store.decisions().readAll());
        }
    }

    @Test
    void anEphemeralStoreRetainsRecordsInMemory() {
        EphemeralStore store = new EphemeralStore(1);
        assertTrue(store.decisions().persist(Map.of("state", ONE)));
        assertEquals(Map.of("state", ONE), store.decisions().readAll());
    }
}
