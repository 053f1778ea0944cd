package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.Config.Sync;
import io.murmur.config.Config.WhenFailed;
import io.murmur.config.ConfigDuration;
import io.murmur.crdt.ChangeOutcome;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.host.store.FaultyDisk;
import io.murmur.sidecar.host.store.FaultyDisk.Fault;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.os.health.Troubles;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurabilityTest {
    private final Outcome written =
            new Outcome.Written(Entry.put(new Origin(1, 1, Scope.SWARM), new byte[] {1}, new byte[] {2}, new Hasher()));
    private final Troubles troubles = new Troubles();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void repairDisk() {
        FaultyDisk.inject(Fault.NONE);
    }

    @Test
    void syncAlwaysAcknowledgesAWriteOnlyOnceItIsOnDisk() throws StoreException {
        try (Store store = FaultyDisk.store(directory, troubles)) {
            Durability always = durability(Sync.ALWAYS, WhenFailed.ACCEPT, store);
            FaultyDisk.inject(Fault.FULL);
            store.saveIncarnation(1);
            Throwable failure = assertThrows(
                            CompletionException.class,
                            () -> always.acknowledge(written).join())
                    .getCause();
            assertTrue(assertInstanceOf(NotPersistedException.class, failure)
                    .toString()
                    .contains("No space left on device"));
            assertNull(always.rejection());
            assertEquals(
                    written,
                    durability(Sync.INTERVAL, WhenFailed.ACCEPT, store)
                            .acknowledge(written)
                            .join());
            FaultyDisk.inject(Fault.NONE);
            assertEquals(written, always.acknowledge(written).join());
        }
    }

    @Test
    void syncAlwaysCoversValuesThatMerge() throws StoreException {
        try (Store store = FaultyDisk.store(directory, troubles)) {
            Durability always = durability(Sync.ALWAYS, WhenFailed.ACCEPT, store);
            FaultyDisk.inject(Fault.FULL);
            store.saveIncarnation(1);

            assertThrows(
                    CompletionException.class,
                    () -> always.acknowledge(new ChangeOutcome.Written(List.of()))
                            .join());
        }
    }

    @Test
    void whenFailedRefuseRejectsWritesWhileTheDiskFails() throws StoreException {
        try (Store store = FaultyDisk.store(directory, troubles)) {
            Durability rejecting = durability(Sync.INTERVAL, WhenFailed.REFUSE, store);
            assertNull(rejecting.rejection());
            FaultyDisk.inject(Fault.FULL);
            store.saveIncarnation(1);
            assertThrows(CompletionException.class, () -> store.saved().join());

            assertTrue(String.valueOf(rejecting.rejection()).contains("No space left on device"));
            FaultyDisk.inject(Fault.NONE);
            store.saved().join();
            assertNull(rejecting.rejection());
        }
    }

    private Durability durability(Sync sync, WhenFailed whenFailed, Store store) {
        return new Durability(
                new Config.Store("somewhere", ConfigDuration.parse("1s"), sync, whenFailed, ConfigDuration.parse("1h")),
                store,
                troubles);
    }
}
