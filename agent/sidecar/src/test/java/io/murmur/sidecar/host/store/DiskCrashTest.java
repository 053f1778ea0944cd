package io.murmur.sidecar.host.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Campaign;
import io.murmur.sidecar.host.store.FaultyDisk.Fault;
import io.murmur.sidecar.os.health.Troubles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Acknowledged saves survive a crash at any disk write, however much of that write lands. */
class DiskCrashTest {
    private static final int WRITES_MAX = 60;
    private static final int ENTRIES_MAX = 300;

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void repairDisk() {
        FaultyDisk.inject(Fault.NONE);
    }

    @Test
    @Tag("thorough")
    void acknowledgedSavesSurviveACrashAtAnyWrite() throws StoreException {
        crash(40, 1);
    }

    @Test
    @Tag("campaign")
    void acknowledgedSavesSurviveThousandsOfCrashes() throws StoreException {
        crash(Campaign.runs(5_000), 2);
    }

    private void crash(int times, long seed) throws StoreException {
        Random random = new Random(seed);
        List<State> possible = List.of(SavedStates.EMPTY);
        int version = 0;
        for (int run = 0; run < times; run++) {
            DiskStore store = FaultyDisk.store(directory, new Troubles());
            State found = SavedStates.EMPTY.apply(store.restored().entries());
            assertTrue(
                    possible.contains(found), "seed " + seed + ", crash " + run + ": " + possible + " became " + found);
            FaultyDisk.inject(crashAfter(1 + random.nextInt(WRITES_MAX), random.nextDouble()));
            possible = List.of(found);
            while (possible.size() == 1) {
                State next = SavedStates.state(random.nextInt(ENTRIES_MAX), ++version);
                possible = save(store, next) ? List.of(next) : List.of(possible.getFirst(), next);
            }
            store.abandon();
            FaultyDisk.inject(Fault.NONE);
        }
    }

    private static boolean save(DiskStore store, State state) {
        store.track(() -> SavedStates.of(state, 1));
        try {
            store.saved().join();
            return true;
        } catch (CompletionException crashed) {
            return false;
        }
    }

    /** Tears the last write, and fails all later ones. */
    private static Fault crashAfter(int writes, double share) {
        AtomicInteger left = new AtomicInteger(writes);
        return (file, bytes, position) -> {
            int now = left.decrementAndGet();
            if (now == 0) {
                file.write(bytes.slice(bytes.position(), (int) (bytes.remaining() * share)), position);
            }
            if (now <= 0) {
                throw new IOException("crashed");
            }
        };
    }
}
