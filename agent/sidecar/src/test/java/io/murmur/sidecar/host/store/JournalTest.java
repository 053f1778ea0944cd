package io.murmur.sidecar.host.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Campaign;
import io.murmur.protocol.testing.Quick;
import io.murmur.sidecar.host.store.FaultyDisk.Fault;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After any series of power cuts and crashes, file and journal yield a save that is no older than the last sync. */
class JournalTest {
    private static final String FACT = "mark";
    private static final Entry ENTRY = SavedStates.entry(5, "k", "v");

    /** A state, and a fact that is saved with it. */
    private record Save(State state, String mark) {
        Map<String, byte[]> facts() {
            return Map.of(FACT, SavedStates.bytes(mark));
        }
    }

    private final Random random = new Random(1);
    private final Hasher hasher = new Hasher();

    /** The last synced save, and all later ones. */
    private final List<Save> possible = new ArrayList<>();

    private DataDirectory dataDir = new DataDirectory(Path.of(""), "");
    private long version;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        dataDir = new DataDirectory(directory, FaultyDisk.prefix());
        StoreFile file = open();
        commit(file, new Save(SavedStates.EMPTY, "first"));
        file.close();
    }

    @AfterEach
    void repairDisk() {
        FaultyDisk.inject(Fault.NONE);
    }

    @Test
    void syncedRecordsSurvivePowerCuts() throws IOException, CorruptException {
        cutPower(Quick.runs(200));
    }

    @Test
    @Tag("campaign")
    void syncedRecordsSurviveThousandsOfPowerCuts() throws IOException, CorruptException {
        cutPower(Campaign.runs(10_000));
    }

    @Test
    void aFullJournalAsksForACommit() throws IOException, CorruptException {
        StoreFile file = open();
        commit(file, read(file));
        Save last = read(file);
        for (Save next = large(); append(file, next); next = large()) {
            last = next;
        }
        file.abandon();
        assertTrue(Files.size(dataDir.journal()) <= Journal.BYTES_MAX);
        assertEquals(500, last.state().size());
        assertEquals(last, reopen());
    }

    @Test
    void aRecordDoesNotForceASealAndItsReplayAddsOne() throws IOException, CorruptException {
        OwnerKey owner = OwnerKey.of(new byte[OwnerKey.SECRET_BYTES], hasher);
        Entry entry = Entry.put(new Origin(5, owner.id(), Scope.SWARM), new byte[] {1}, new byte[0], hasher);
        StoreFile file = open();
        file.facts.put("secret", owner.secret());
        commit(file, read(file));
        assertTrue(append(file, new Save(State.of(List.of(entry.sealedLater(() -> fail("forced")))), "unsealed")));
        file.abandon();

        Entry restored = Objects.requireNonNull(reopen().state().get(entry.key()));
        assertArrayEquals(entry.sealed(owner.seal(entry.contentHash())).encode(), restored.encode());
    }

    @Test
    void aChangedByteInASyncedRecordIsReported() throws IOException, CorruptException {
        StoreFile file = open();
        Save save = read(file);
        commit(file, save);
        for (int i = 0; i < 3; i++) {
            save = new Save(save.state(), "save " + i);
            assertTrue(append(file, save));
            file.syncJournal();
        }
        file.abandon();
        byte[] intact = Files.readAllBytes(dataDir.journal());

        for (int at = 0; at < 60; at++) {
            byte[] damaged = intact.clone();
            damaged[at] ^= 1;
            Files.write(dataDir.journal(), damaged);
            assertTrue(assertThrows(IOException.class, this::open).toString().contains("agent.journal is damaged"));
        }
    }

    private Save large() {
        return new Save(SavedStates.state(500, (int) ++version), "large");
    }

    @Test
    void aJournalIsIgnoredOnceAnEarlierReleaseHasRun() throws IOException, CorruptException {
        StoreFile file = open();
        Save committed = read(file);
        commit(file, committed);
        assertTrue(append(file, new Save(State.of(List.of(ENTRY)), "crashed")));
        file.abandon();
        try (MVStore earlier = MVStore.open(dataDir.file().toString())) {
            earlier.openMap("facts").put("incarnation", new byte[] {0, 0, 0, 0, 0, 0, 0, 2});
        }
        assertEquals(committed, reopen());
    }

    @Test
    void theFormatIsFixed() throws IOException, CorruptException {
        try (MVStore file = MVStore.open(dataDir.file().toString())) {
            file.openMap("times").put("journal", -1000487887790585955L);
            file.openMap("facts").put("incarnation", new byte[] {0, 0, 0, 0, 0, 0, 0, 2});
        }
        String fixture =
                "d4a25fc9f21d8d90b26db6a0000000590028000000000000000418a594a87d72f98029ea2eaf98e97dfb906ce39d0a324358"
                        + "3c4b04452a95fe710000001b00000000000000000400000000000000010800040001676f6e6576138d0cf9f21d8d90b26db6"
                        + "a0000000920028000000000000000512ed7049e1cc3858a119b4edf42c9cfd32471b01e155e436e20c6cfa2f141050000000"
                        + "18000000000000000005000000000000000108000100016b760028000000000000000418a594a87d72f98029ea2eaf98e97d"
                        + "fb906ce39d0a3243583c4b04452a95fe710000000002046d61726b000000046c617374";
        Files.write(dataDir.journal(), HexFormat.of().parseHex(fixture));
        assertEquals(new Save(State.of(List.of(ENTRY)), "last"), reopen());
    }

    private void cutPower(int times) throws IOException, CorruptException {
        byte[] committed = Files.readAllBytes(dataDir.file());
        byte[] journaled = {};
        for (int cut = 0; cut <= times; cut++) {
            PowerCut power = new PowerCut(committed);
            PowerCut journal = power.beside(journaled);
            FaultyDisk.inject(power, journal);
            do { // after a crash of the process, its unsynced writes are still at risk
                power.after(random.nextInt(random.nextBoolean() ? 10 : 80));
                runUntil(power, cut);
            } while (random.nextInt(4) == 0);
            committed = power.remains(random);
            journaled = journal.remains(random);
            Files.write(dataDir.file(), committed);
            Files.write(dataDir.journal(), journaled);
        }
    }

    private void runUntil(PowerCut power, int cut) throws IOException, CorruptException {
        StoreFile file = null;
        try {
            file = open();
            Save save = read(file);
            assertTrue(possible.contains(save), "wrong contents after cut " + cut);
            while (true) {
                save = next(save);
                write(file, save);
            }
        } catch (IOException | MVStoreException e) {
            if (!power.hasHappened()) {
                throw e;
            }
        } finally {
            if (file != null) {
                file.abandon();
            }
        }
    }

    private void write(StoreFile file, Save save) throws IOException {
        possible.add(save);
        if (random.nextInt(8) == 0 || !append(file, save)) {
            if (random.nextBoolean()) {
                file.applyJournal();
                file.commit(); // as H2 does by itself when it has buffered enough
            }
            commit(file, save);
            file.compact();
        } else if (random.nextBoolean()) {
            file.syncJournal();
            synced(save);
        }
    }

    /** Records of equal lengths are common, so that one of an earlier commit may seem to continue the journal. */
    private Save next(Save save) {
        List<Entry> entries = new ArrayList<>();
        boolean uniform = random.nextInt(4) > 0;
        for (int left = uniform ? 0 : random.nextInt(8); left >= 0; left--) {
            String key = "key-" + random.nextInt(10, 40);
            entries.add(
                    !uniform && random.nextInt(4) == 0
                            ? Entry.tombstone(new Origin(++version, 1, Scope.SWARM), SavedStates.bytes(key), hasher)
                            : SavedStates.entry(++version, key, "v".repeat(uniform ? 400 : random.nextInt(900))));
        }
        return new Save(save.state().apply(entries), "%08d".formatted(version));
    }

    private static boolean append(StoreFile file, Save save) throws IOException {
        return file.append(SavedStates.of(save.state(), 0), save.facts());
    }

    private void commit(StoreFile file, Save save) throws IOException {
        file.applyJournal();
        file.write(SavedStates.of(save.state(), 0), Set.of(), new ContentStore(0, () -> {}), List.of());
        file.facts.putAll(save.facts());
        file.commit();
        file.sync();
        synced(save);
    }

    private void synced(Save save) {
        possible.clear();
        possible.add(save);
    }

    private Save read(StoreFile file) throws CorruptException {
        List<Entry> entries = file.entries(hasher);
        State state = SavedStates.EMPTY.apply(entries);
        assertEquals(entries.size(), state.size(), "a replaced entry has stayed");
        return new Save(state, new String(file.facts.get(FACT), UTF_8));
    }

    private Save reopen() throws IOException, CorruptException {
        StoreFile file = open();
        try {
            return read(file);
        } finally {
            file.abandon();
        }
    }

    private StoreFile open() throws IOException {
        return new StoreFile(dataDir, dataDir.file());
    }
}
