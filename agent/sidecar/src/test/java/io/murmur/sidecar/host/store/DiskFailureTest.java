package io.murmur.sidecar.host.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.host.store.FaultyDisk.Fault;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks that fail while an agent runs, and then recover. */
@Timeout(60)
class DiskFailureTest {
    private static final Configuration FOUNDING = Configuration.founding(Ids.of(1, 2, 3));

    private final Troubles troubles = new Troubles();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void repairDisk() {
        FaultyDisk.inject(Fault.NONE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesDuringAFailureAreSavedOnceTheDiskRecovers(boolean torn) throws StoreException {
        State last = SavedStates.state(300, 3);
        try (DiskStore store = open()) {
            setState(store, SavedStates.state(200, 1));
            store.saved().join();
            FaultyDisk.inject(torn ? Fault.TORN : Fault.FULL);
            setState(store, SavedStates.state(100, 2));
            CompletionException failed =
                    assertThrows(CompletionException.class, () -> store.saved().join());
            Troubles.Report report = troubles.active().iterator().next();
            assertEquals(Trouble.STORE, report.trouble());
            assertTrue(report.reason().contains(torn ? "Input/output error" : "No space left on device"));
            assertTrue(String.valueOf(failed.getMessage()).contains(torn ? "Input/output" : "No space left"));
            setState(store, last);
            FaultyDisk.inject(Fault.NONE);
            store.saved().join();
            assertTrue(troubles.active().isEmpty());
        }
        try (DiskStore store = open()) {
            assertEquals(last, SavedStates.EMPTY.apply(store.restored().entries()));
        }
    }

    @Test
    void anUnreadableFileIsMovedAsideAndRecreated() throws StoreException, IOException {
        State state = SavedStates.state(300, 3);
        long id;
        try (DiskStore store = open()) {
            id = store.owner().id();
            setState(store, state);
            store.saved().join();
            FaultyDisk.inject(Fault.FULL);
            setState(store, SavedStates.EMPTY);
            assertThrows(CompletionException.class, () -> store.saved().join());
            assertFalse(store.isAtRest(), "a failed save must be retried");
            Files.writeString(directory.resolve("agent.mv"), "noise ".repeat(5_000));
            setState(store, state);
            FaultyDisk.inject(Fault.NONE);
            store.saved().join();
        }
        assertTrue(Files.exists(directory.resolve("agent.mv.damaged")));
        try (DiskStore store = open()) {
            assertEquals(id, store.owner().id());
            assertEquals(state, SavedStates.EMPTY.apply(store.restored().entries()));
        }
    }

    @Test
    void aVoteIsNotDurableUntilAFullDiskHasSpace() throws StoreException {
        try (DiskStore store = open()) {
            setState(store, SavedStates.EMPTY);
            ElectionStore elections = store.elections();
            elections.load(1, FOUNDING);
            FaultyDisk.inject(Fault.FULL);
            assertFalse(elections.persist(1, 7, 3));
            assertFalse(elections.persist(1, 7, 3));
            FaultyDisk.inject(Fault.NONE);
            store.saved().join();
            assertTrue(elections.persist(1, 7, 3));
        }
        try (DiskStore store = open()) {
            assertEquals(new HardState(7, 3, FOUNDING, false), store.elections().load(1, FOUNDING));
        }
    }

    /** These calls run on the agent's event loop. */
    @Test
    void aHungDiskDoesNotBlockCallers() throws StoreException {
        try (DiskStore store = open()) {
            setState(store, SavedStates.EMPTY);
            store.elections().load(1, FOUNDING);
            store.saved().join();
            CountDownLatch resumed = new CountDownLatch(1);
            FaultyDisk.inject((file, bytes, position) -> {
                try {
                    resumed.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            });
            assertFalse(store.elections().persist(1, 7, 3));
            assertFalse(store.elections().persistAsync(1, FOUNDING));
            store.save();
            assertFalse(store.saved().isDone());
            resumed.countDown();
            store.saved().join();
            assertTrue(store.elections().persist(1, 7, 3));
        }
    }

    private static void setState(DiskStore store, State state) {
        store.track(() -> SavedStates.of(state, 9));
    }

    private DiskStore open() throws StoreException {
        return FaultyDisk.store(directory, troubles);
    }
}
