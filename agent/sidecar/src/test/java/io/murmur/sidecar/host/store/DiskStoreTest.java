package io.murmur.sidecar.host.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.sync.History;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.store.StoreException.Reason;
import io.murmur.sidecar.os.health.Troubles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DiskStoreTest {
    private static final long CONTENTS_MAX = 1 << 20;

    private final Hasher hasher = new Hasher();

    @TempDir
    private Path directory = Path.of("");

    @Test
    void restoresIdentityAndState() throws StoreException {
        State state = SavedStates.EMPTY.apply(List.of(SavedStates.entry(5, "a", "1"), SavedStates.entry(6, "b", "2")));
        State later = state.apply(List.of(SavedStates.entry(9, "b", "3"))).collect(4);
        Bytes content = Bytes.of(new byte[100]);
        long id;
        try (DiskStore store = open()) {
            id = store.owner().id();
            store.saveIncarnation(7);
            store.saveIncarnation(6); // concurrent callers may arrive out of order
            store.contents().put(hasher.value(content.toArray(), 0, content.length()), content);
            save(store, state, 6);
            store.track(() -> SavedStates.of(later, 9));
        }
        try (DiskStore store = open()) {
            RestoredState found = store.restored();
            assertEquals(id, store.owner().id());
            assertEquals(7, found.incarnation());
            assertEquals(9, found.lastVersion());
            assertEquals(4, found.watermark());
            assertEquals(later, SavedStates.EMPTY.apply(found.entries()).collect(4));
            assertEquals(1, store.contents().hashes().size());
        }
    }

    @Test
    void keepsOneCopyOfEachKeyEvenIfTwoEntriesHaveOneVersion() throws StoreException {
        Entry first = SavedStates.entry(5, "a", "1");
        Entry rival = SavedStates.entry(5, "a", "2");
        Entry newer = SavedStates.entry(9, "b", "2");
        try (DiskStore store = open()) {
            save(store, SavedStates.EMPTY.apply(List.of(first, SavedStates.entry(6, "b", "1"))), 6);
            save(store, SavedStates.EMPTY.apply(List.of(rival, newer)), 9);
        }
        try (DiskStore store = open()) {
            assertEquals(List.of(rival, newer), store.restored().entries());
        }
    }

    @Test
    void movesEntriesThatAnEarlierReleaseStoredByTheirKeyHash() throws StoreException {
        Entry entry = SavedStates.entry(5, "a", "1");
        open().close();
        try (MVStore file = MVStore.open(directory.resolve("agent.mv").toString())) {
            byte[] key = new byte[Hash.BYTES];
            byte[] bytes = new byte[entry.encodedLength()];
            entry.key().write(key, 0);
            entry.encode(bytes, 0);
            file.openMap("entries").put(key, bytes);
        }
        for (int start = 0; start < 2; start++) {
            try (DiskStore store = open()) {
                assertEquals(List.of(entry), store.restored().entries());
                save(store, SavedStates.EMPTY.apply(List.of(entry)), 5);
            }
        }
    }

    @Test
    void removesCollectedTombstones() throws StoreException {
        Entry tombstone = Entry.tombstone(new Origin(5, 1, Scope.SWARM), SavedStates.bytes("a"), hasher);
        State dead = SavedStates.EMPTY.apply(List.of(tombstone));
        try (DiskStore store = open()) {
            save(store, dead, 5);
            save(store, dead.collect(5), 5);
        }
        try (DiskStore store = open()) {
            assertEquals(List.of(), store.restored().entries());
        }
    }

    @Test
    void aDeletedValueLeavesTheFileInTimeAndTheRestStays() throws StoreException, IOException {
        String secret = "the-deleted-secret";
        State before = SavedStates.state(100, 1).apply(List.of(SavedStates.entry(2, "a", secret)));
        State after =
                before.apply(List.of(Entry.tombstone(new Origin(3, 1, Scope.SWARM), SavedStates.bytes("a"), hasher)));
        long id;
        try (DiskStore store = open()) {
            id = store.owner().id();
            store.saveIncarnation(7);
            save(store, before, 2);
            save(store, after, 3);
        }
        assertTrue(Files.readString(file(), ISO_8859_1).contains(secret));
        Files.writeString(directory.resolve("agent.journal"), secret);
        Files.copy(file(), directory.resolve("agent.mv.damaged"));

        DiskStore store = DiskStore.open(directory, CONTENTS_MAX, Duration.ZERO, new Troubles());
        save(store, after, 3);
        store.saved().join();
        store.abandon();

        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                assertFalse(Files.readString(file, ISO_8859_1).contains(secret), file::toString);
            }
        }
        try (DiskStore again = open()) {
            assertEquals(id, again.owner().id());
            assertEquals(7, again.restored().incarnation());
            assertEquals(after, SavedStates.EMPTY.apply(again.restored().entries()));
        }
    }

    @Test
    void reportsEveryChangeThatTheAgentsViewDoesNotShow() throws StoreException {
        try (DiskStore store = open()) {
            List<Runnable> changes = List.of(
                    () -> store.saveIncarnation(3),
                    () -> store.elections().group(5),
                    () -> store.elections().swarmTerm(new SwarmTerm(5, 1)),
                    () -> store.elections().load(5, Configuration.NONE),
                    () -> store.decisions().persistAsync(Map.of("name", Bytes.of(new byte[1]))),
                    () -> store.contents().put(Hash.ZERO, Bytes.of(new byte[1])),
                    () -> store.contents().evict(_ -> false));
            AtomicBoolean reported = new AtomicBoolean();
            store.onChange(() -> reported.set(true));
            for (int i = 0; i < changes.size(); i++) {
                changes.get(i).run();
                assertTrue(reported.getAndSet(false), "change " + i);
            }
        }
    }

    @Test
    void savedStateSurvivesACrash() throws StoreException {
        State state = SavedStates.state(100, 1);
        DiskStore crashed = open();
        save(crashed, state, 1);
        crashed.track(() -> SavedStates.of(SavedStates.state(200, 1), 1));
        crashed.abandon();
        try (DiskStore store = open()) {
            assertEquals(state, SavedStates.EMPTY.apply(store.restored().entries()));
        }
    }

    @Test
    void aSaveDoesNotReadTheLargeValuesBack() throws StoreException {
        int valueBytes = 500_000;
        try (DiskStore store = FaultyDisk.store(directory, new Troubles())) {
            for (int i = 0; i < 8; i++) {
                store.contents().restore(Hash.of(i, 0, 0, 0), Bytes.of(new byte[valueBytes]));
            }
            save(store, SavedStates.EMPTY, 1);
            long before = FaultyDisk.bytesRead();
            store.saveIncarnation(1); // needs a commit
            save(store, SavedStates.state(1, 2), 2);
            assertTrue(FaultyDisk.bytesRead() - before < valueBytes);
        }
    }

    @Test
    void aLargeValueStaysWhileTheSavedStateRefersToIt() throws StoreException {
        Bytes content = Bytes.utf8("large");
        Hash hash = hasher.value(content.toArray(), 0, content.length());
        Entry entry = Entry.reference(new Origin(5, 1, Scope.SWARM), SavedStates.bytes("k"), hash, 5, hasher);
        State state = State.of(List.of(entry));
        DiskStore crashed = open();
        crashed.contents().put(hash, content);
        save(crashed, state, 5);
        crashed.track(() -> {
            crashed.contents().evict(_ -> false); // the key is deleted just after the state was read
            return SavedStates.of(state, 5);
        });
        crashed.close();
        try (DiskStore store = open()) {
            assertEquals(content, store.contents().get(hash));
        }
    }

    @Test
    void distinguishesALockedDirectoryFromADamagedOne() throws StoreException, IOException {
        try (DiskStore store = open()) {
            assertEquals(
                    Reason.IN_USE,
                    assertThrows(StoreException.class, this::open).reason());
            assertEquals(-1, store.restored().incarnation());
        }
        Files.writeString(file(), "this is not a store ".repeat(1_000));
        assertRejectedAsDamaged();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aRefusedAttemptInTheSameProcessLeavesTheFileLocked() throws StoreException, IOException {
        try (DiskStore _ = open()) {
            assumeTrue(isLocked(), "this system does not list its file locks");
            assertThrows(StoreException.class, this::open);
            assertTrue(isLocked());
        }
    }

    private boolean isLocked() throws IOException {
        Path locks = Path.of("/proc/locks");
        String own = " " + ProcessHandle.current().pid() + " \\w+:\\w+:" + Files.getAttribute(file(), "unix:ino") + " ";
        return Files.exists(locks)
                && Pattern.compile(own).matcher(Files.readString(locks)).find();
    }

    @Test
    void rejectsAnEmptyFile() throws StoreException, IOException {
        open().close();
        Files.write(file(), new byte[0]);
        assertRejectedAsDamaged();
        Files.delete(file());
        open().close();
    }

    @Test
    void rejectsAFileTruncatedAfterACleanShutdown() throws StoreException, IOException {
        long id = fill(true);
        long size = Files.size(file());
        byte[] copy = Files.readAllBytes(file());
        for (long length : new long[] {100, 4_096, 6_000, 20_000, size / 2, size - 4_096}) {
            Files.write(file(), copy);
            truncate(length);
            assertRejectedAsDamaged();
            Files.deleteIfExists(directory.resolve("agent.version"));
            assertRejectedAsDamaged();
        }
        Files.write(file(), copy);
        try (DiskStore store = open()) {
            assertEquals(id, store.owner().id());
        }
    }

    @Test
    void rejectsAFileTruncatedAfterACrash() throws StoreException, IOException {
        fill(false);
        truncate(20_000);
        assertRejectedAsDamaged();
    }

    @Test
    void aChangedByteIsRejectedOrChangesNothing() throws StoreException, IOException {
        State state = SavedStates.state(50, 1);
        long id;
        try (DiskStore store = open()) {
            save(store, state, 1);
            id = store.owner().id();
        }
        byte[] intact = Files.readAllBytes(file());
        for (int at = 0; at < intact.length; at += 211) {
            byte[] damaged = intact.clone();
            damaged[at] ^= 1;
            Files.write(file(), damaged);
            Files.deleteIfExists(directory.resolve("agent.version"));
            try (DiskStore store = open()) {
                assertEquals(state, State.of(store.restored().entries()), "byte " + at);
                assertEquals(id, store.owner().id(), "byte " + at);
            } catch (StoreException rejected) {
                assertEquals(Reason.CORRUPT, rejected.reason(), "byte " + at);
            }
        }
    }

    @Test
    void plainH2OpensTheFileAsEarlierReleasesDo() throws StoreException {
        fill(true);
        try (MVStore earlier = MVStore.open(file().toString())) {
            assertEquals(500, earlier.openMap("entries").size());
        }
    }

    private long fill(boolean closeCleanly) throws StoreException {
        DiskStore store = open();
        for (int version = 1; version <= 20; version++) {
            save(store, SavedStates.state(500, version), version);
        }
        if (closeCleanly) {
            store.close();
        } else {
            store.abandon();
        }
        return store.owner().id();
    }

    private void truncate(long length) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(file().toFile(), "rw")) {
            file.setLength(length);
        }
    }

    private void assertRejectedAsDamaged() {
        StoreException rejected = assertThrows(StoreException.class, this::open);
        assertEquals(Reason.CORRUPT, rejected.reason());
        assertTrue(String.valueOf(rejected.getMessage()).contains("move agent.mv away"), rejected.getMessage());
    }

    @Test
    void reportsADirectoryThatCannotBeCreated() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "x");
        StoreException rejected = assertThrows(
                StoreException.class,
                () -> DiskStore.open(file.resolve("below"), CONTENTS_MAX, Duration.ofDays(1), new Troubles()));
        assertEquals(Reason.INACCESSIBLE, rejected.reason());
    }

    @Test
    @Tag("thorough")
    void theFileShrinksAfterABurstOfWrites() throws StoreException, IOException {
        List<State> states = List.of(SavedStates.state(12_000, 1), SavedStates.state(12_000, 2));
        State last = SavedStates.state(1_000, 3);
        try (DiskStore store = open()) {
            long peakBytes = 0;
            for (int i = 0; i < 12; i++) {
                save(store, states.get(i % 2), 2);
                peakBytes = Math.max(peakBytes, Files.size(file()));
            }
            assertTrue(peakBytes > 8 << 20, peakBytes + " bytes");
            save(store, last, 3);
            long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
            while (Files.size(file()) > 8 << 20) {
                assertTrue(System.nanoTime() < deadline, Files.size(file()) + " bytes");
                store.saved().join();
            }
        }
        try (DiskStore store = open()) {
            assertEquals(last, SavedStates.EMPTY.apply(store.restored().entries()));
        }
    }

    @Test
    void theFileStaysCompactUnderRepeatedWrites() throws StoreException, IOException {
        State state = SavedStates.state(5_000, 1);
        try (DiskStore store = open()) {
            save(store, state, 1);
            long least = Files.size(file());
            for (int version = 2; version < 200; version++) {
                state = state.apply(List.of(SavedStates.entry(version, "key-" + version * 25, "x".repeat(100))));
                save(store, state, version);
            }
            assertFalse(Files.size(file()) > 8 * least, Files.size(file()) + " bytes, at first " + least);
        }
    }

    @Test
    void reusesSpaceAfterTheClockIsSetBack() throws StoreException, IOException {
        open().close();
        moveClock(Duration.ofHours(1));
        long before = peakBytesOfOverwrites();
        moveClock(Duration.ofHours(-1));
        long after = peakBytesOfOverwrites();
        assertTrue(after < 2 * before, after + " bytes, and " + before + " before the correction");
    }

    /** H2 dates chunks from the file's creation, so moving that has the effect of a step of the clock. */
    private void moveClock(Duration step) {
        try (MVStore file = MVStore.open(file().toString())) {
            long createdMillis = file.getFileStore().getCreationTime() - step.toMillis();
            file.getStoreHeader().put("created", createdMillis);
            file.openMap("steps").put(step.toString(), true);
        }
    }

    private long peakBytesOfOverwrites() throws StoreException, IOException {
        long peak = 0;
        try (DiskStore store = open()) {
            for (int version = 1; version <= 60; version++) {
                store.track(saved(SavedStates.state(1, version), version));
                store.saveIncarnation(store.restored().incarnation() + version); // needs a commit
                peak = Math.max(peak, Files.size(file()));
            }
        }
        return peak;
    }

    private Path file() {
        return directory.resolve("agent.mv");
    }

    @Test
    void anAgentThatIsLeavingRemembersPeersThatLeaveWithIt() throws StoreException {
        Member peer = new Member(5, new Address(0, 0xFFFF_7F00_0001L, 7_946), 0, Status.ALIVE, "ben");
        assertEquals(List.of(peer.address()), savePeers(peer, true));
        assertEquals(List.of(peer.address()), savePeers(peer.with(Status.LEFT), true));
        assertEquals(List.of(), savePeers(peer.with(Status.LEFT), false));
    }

    @Test
    void anEphemeralMemberIsNotSavedAsAPeer() throws StoreException {
        Member job = new Member(5, new Address(0, 5, 1), Member.following(0, true), Status.ALIVE, "job");
        assertEquals(List.of(), savePeers(job, false));
    }

    /** Saves a roster, and returns the peers that the next run finds. */
    private List<Address> savePeers(Member peer, boolean keepsPeers) throws StoreException {
        try (DiskStore store = open()) {
            Roster roster = Roster.of(List.of(peer));
            store.track(() -> new SavedState(
                    SavedStates.EMPTY,
                    SavedStates.EMPTY,
                    roster,
                    List.of(),
                    keepsPeers,
                    List.of(),
                    List.of(),
                    SavedTree.NONE,
                    0,
                    History.NONE));
            store.saved().join();
        }
        try (DiskStore store = open()) {
            return store.restored().peers();
        }
    }

    @Test
    void livePeersAwaitedMembersAndTheTreeSurviveARestart() throws Exception {
        Member live = new Member(7, new Address(0, 7, 1), 3, Status.ALIVE, "ada");
        Member awaited = new Member(8, new Address(0, 8, 1), 4, Status.ALIVE, "ben");
        Roster roster = Roster.of(List.of(live, new Member(9, new Address(0, 9, 1), 0, Status.LEFT, "cleo")));
        SavedTree tree = new SavedTree(
                KnownTree.NONE.with(new Descriptor(5, 0, 1, 1, List.of())),
                List.of(new Loss(6, Loss.State.SILENT, 1, null)));
        try (DiskStore store = open()) {
            store.track(() -> new SavedState(
                    SavedStates.EMPTY,
                    SavedStates.EMPTY,
                    roster,
                    List.of(),
                    false,
                    List.of(),
                    List.of(awaited),
                    tree,
                    0,
                    History.NONE));
            store.saved().join();
        }
        try (DiskStore store = open()) {
            assertEquals(List.of(live, awaited), store.restored().members());
            assertEquals(tree, store.elections().tree());
        }
    }

    @Test
    void theLastContactAndARefusalSurviveARestart() throws Exception {
        History history = new History(List.of(new History.Period(1, 2)), 77, true);
        try (DiskStore store = open()) {
            store.track(() -> new SavedState(
                    SavedStates.EMPTY,
                    SavedStates.EMPTY,
                    Roster.of(List.of()),
                    List.of(),
                    false,
                    List.of(),
                    List.of(),
                    SavedTree.NONE,
                    99,
                    history));
            store.saved().join();
        }
        try (DiskStore store = open()) {
            assertEquals(history, store.restored().history());
        }
    }

    private static void save(DiskStore store, State state, long lastVersion) {
        store.track(saved(state, lastVersion));
        store.saved().join();
    }

    private static Supplier<SavedState> saved(State state, long lastVersion) {
        return () -> SavedStates.of(state, lastVersion);
    }

    private DiskStore open() throws StoreException {
        return DiskStore.open(directory, CONTENTS_MAX, Duration.ofDays(1), new Troubles());
    }
}
