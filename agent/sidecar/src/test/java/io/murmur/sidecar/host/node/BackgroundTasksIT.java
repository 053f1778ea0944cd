package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.Sockets;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.host.store.DiskStore;
import io.murmur.sidecar.host.store.EphemeralStore;
import io.murmur.sidecar.host.store.SavedState;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class BackgroundTasksIT {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void keepsSavingWhileDnsResolutionBlocks() throws InterruptedException, StoreException {
        CountDownLatch resolving = new CountDownLatch(1);
        CountDownLatch resolved = new CountDownLatch(1);
        CountDownLatch saves = new CountDownLatch(3);
        try (NodeSwarm party = new NodeSwarm(Sockets.AUTO);
                DiskStore store = DiskStore.open(directory, 1 << 20, Duration.ofDays(1), new Troubles())) {
            Node node = party.join();
            BackgroundTasks tasks = new BackgroundTasks(store);
            tasks.onResolver(() -> {
                resolving.countDown();
                join(resolved);
            });
            resolving.await();
            store.track(() -> {
                saves.countDown();
                return node.view().savedState();
            });
            start(tasks, node);
            assertTrue(saves.await(30, TimeUnit.SECONDS), "a blocked resolver must not delay saves");
            tasks.stop();
        } finally {
            resolved.countDown();
        }
    }

    @Test
    @Tag("slow")
    void comesToRestAndSavesAgainAfterAChange() throws InterruptedException, StoreException {
        AtomicReference<@Nullable SavedState> saved = new AtomicReference<>();
        try (NodeSwarm party = new NodeSwarm(Sockets.AUTO);
                DiskStore store = DiskStore.open(directory, 1 << 20, Duration.ofDays(1), new Troubles())) {
            Node node = party.join();
            store.track(() -> {
                SavedState state = node.view().savedState();
                saved.set(state);
                return state;
            });
            BackgroundTasks tasks = new BackgroundTasks(store);
            start(tasks, node);
            tasks.viewPublished();
            for (int i = 0; i < 5; i++) {
                NodeSwarm.put(node, "garbage", "for the compaction " + i);
                store.saved().join();
            }
            tasks.viewPublished();
            Eventually.until(store::isAtRest);

            NodeSwarm.put(node, "key", "value");
            tasks.viewPublished();
            Eventually.read(
                    saved::get,
                    state -> state != null && state.state().equals(node.view().state()));
            tasks.stop();
        }
    }

    @Test
    void aChangedEntryDoesNotWaitForAMinorSave() {
        ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1, _ -> null);
        thread.setRemoveOnCancelPolicy(true);
        SaveSchedule schedule = new SaveSchedule(new EphemeralStore(0), thread, 1, () -> {});
        schedule.onMinorChange();
        schedule.onChange();
        schedule.onMinorChange();

        assertEquals(1, thread.getQueue().size());
        assertNotNull(thread.getQueue().poll(), "the save is due");
    }

    private void start(BackgroundTasks tasks, Node node) {
        Config config = TestSwarm.parse("store: {dataDir: '" + directory + "', interval: 10ms}");
        List<Address> none = List.of();
        tasks.start(node, new Seeds(List.of(), none), false, config);
    }

    private static void join(CountDownLatch resolved) {
        try {
            resolved.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
