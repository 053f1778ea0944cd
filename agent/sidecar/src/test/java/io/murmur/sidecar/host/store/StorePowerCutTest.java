package io.murmur.sidecar.host.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Campaign;
import io.murmur.sidecar.host.store.FaultyDisk.Fault;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After any series of power cuts and crashes, the file opens at a commit that is no older than its last sync. */
class StorePowerCutTest {
    private final Random random = new Random(1);

    /** The contents at the last sync, and at each commit since. */
    private final List<Map<String, ByteBuffer>> commits = new ArrayList<>(List.of(Map.of()));

    private final String scheme = FaultyDisk.prefix();
    private long syncedVersion;

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void repairDisk() {
        FaultyDisk.inject(Fault.NONE);
    }

    @Test
    void syncedDataSurvivesPowerCuts() throws IOException {
        cutPower(100);
    }

    @Test
    @Tag("campaign")
    void syncedDataSurvivesThousandsOfPowerCuts() throws IOException {
        cutPower(Campaign.runs(10_000));
    }

    /** Releases before 0.6 use H2's own file store. */
    @Test
    void aFileThatWasLeftOpenSurvivesUpgradesAndDowngrades() throws IOException {
        String name = directory.resolve("agent.mv").toString();
        Map<String, ByteBuffer> expected = new HashMap<>();
        for (int round = 0; round < 10; round++) {
            MVStore earlier =
                    new MVStore.Builder().fileName(name).autoCommitDisabled().open();
            assertEquals(expected, contents(earlier.openMap("decisions")));
            for (int i = 0; i < 3; i++) {
                change(earlier.openMap("decisions"), expected);
                earlier.commit();
            }
            earlier.closeImmediately();

            StoreFile file = open();
            assertEquals(expected, contents(file.decisions));
            for (int i = 0; i < round; i++) {
                change(file.decisions, expected);
                file.commit();
            }
            file.abandon();
        }
    }

    private StoreFile open() throws IOException {
        return new StoreFile(new DataDirectory(directory, scheme), directory.resolve("agent.mv"));
    }

    private void cutPower(int times) throws IOException {
        Path path = directory.resolve("agent.mv");
        open().close();
        byte[] bytes = Files.readAllBytes(path);
        for (int cut = 0; cut <= times; cut++) {
            PowerCut power = new PowerCut(bytes);
            FaultyDisk.inject(power);
            do { // after a crash of the process, its unsynced writes are still at risk
                power.after(random.nextInt(random.nextBoolean() ? 5 : 60));
                runUntil(power, cut);
            } while (random.nextInt(4) == 0);
            bytes = power.remains(random);
            assertTrue(bytes.length < 2 << 20, "the file grows after cut " + cut);
            Files.write(path, bytes);
        }
    }

    private void runUntil(PowerCut power, int cut) throws IOException {
        while (!power.hasHappened()) {
            StoreFile file = open();
            Map<String, ByteBuffer> found = contents(file.decisions);
            assertTrue(commits.contains(found), "wrong contents after cut " + cut);
            assertTrue(file.version() >= syncedVersion, "an old version after cut " + cut);
            try {
                write(file, found);
            } catch (MVStoreException e) {
                file.abandon();
                if (!power.hasHappened()) {
                    throw e;
                }
            }
        }
    }

    private void write(StoreFile file, Map<String, ByteBuffer> expected) {
        while (random.nextInt(30) > 0) {
            change(file.decisions, expected);
            commits.add(Map.copyOf(expected));
            file.commit();
            if (random.nextInt(6) == 0) {
                file.sync();
                synced(file, expected);
                file.compact();
            }
        }
        file.close();
        synced(file, expected);
    }

    private void synced(StoreFile file, Map<String, ByteBuffer> expected) {
        commits.clear();
        commits.add(Map.copyOf(expected));
        syncedVersion = file.version();
    }

    private void change(Map<String, byte[]> map, Map<String, ByteBuffer> expected) {
        for (int left = random.nextInt(8); left >= 0; left--) {
            String key = "key-" + random.nextInt(60);
            if (random.nextInt(4) == 0) {
                map.remove(key);
                expected.remove(key);
            } else {
                byte[] value = new byte[random.nextInt(1_500)];
                random.nextBytes(value);
                map.put(key, value);
                expected.put(key, ByteBuffer.wrap(value));
            }
        }
    }

    private static Map<String, ByteBuffer> contents(Map<String, byte[]> map) {
        Map<String, ByteBuffer> contents = new HashMap<>();
        map.forEach((key, value) -> contents.put(key, ByteBuffer.wrap(value)));
        return contents;
    }
}
