package io.murmur.sidecar.host.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Stamp;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.os.health.Troubles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredElectionsTest {
    private static final Configuration FOUNDING = Configuration.founding(Ids.of(3, 5), 5);
    private static final Configuration LATER = new Configuration(new Stamp(7, 3), new Electorate(Ids.of(3, 5, 9), 3));

    private final Map<Long, byte[]> map = new HashMap<>();
    private final Map<String, byte[]> facts = new HashMap<>();
    private final AtomicBoolean durable = new AtomicBoolean(true);
    private final StoredElections elections = new StoredElections(map, facts, _ -> durable.get(), () -> {}, this);

    @TempDir
    private Path directory = Path.of("");

    @Test
    void anAsynchronousWriteBecomesDurableByItself() throws StoreException {
        try (DiskStore store = open()) {
            store.elections().load(1, FOUNDING);
            Eventually.until(() -> store.elections().persistAsync(1, LATER));
            assertEquals(LATER, store.elections().load(1, FOUNDING).configuration());
        }
    }

    @Test
    void electionStateSurvivesARestart() throws StoreException {
        try (DiskStore store = open()) {
            ElectionStore keeper = store.elections();
            assertEquals(HardState.fresh(FOUNDING), keeper.load(1, FOUNDING));
            keeper.persist(1, 7, 3);
            keeper.persist(1, LATER);
            keeper.persist(1, 8, 5);
            keeper.load(2, FOUNDING);
        }
        try (DiskStore store = open()) {
            ElectionStore keeper = store.elections();
            assertEquals(new HardState(8, 5, LATER, false), keeper.load(1, Configuration.NONE));
            assertEquals(new HardState(0, HardState.NO_MEMBER, FOUNDING, false), keeper.load(2, Configuration.NONE));
            assertEquals(HardState.fresh(LATER), keeper.load(3, LATER));
        }
    }

    @Test
    void theLastGroupSurvivesARestart() throws StoreException {
        try (DiskStore store = open()) {
            assertEquals(0, store.elections().group());
            store.elections().group(7);
            store.elections().group(9);
        }
        try (DiskStore store = open()) {
            assertEquals(9, store.elections().group());
        }
        facts.put("group", new byte[3]);
        assertEquals(0, elections.group());
    }

    @Test
    void reportsDurabilityAndDoesNotRewriteOnARetry() {
        elections.load(1, FOUNDING);
        durable.set(false);
        assertFalse(elections.persist(1, 1, 3));
        assertFalse(elections.persist(1, LATER));
        byte[] written = map.get(1L);
        durable.set(true);
        assertTrue(elections.persist(1, 1, 3));
        assertTrue(elections.persist(1, LATER));
        assertSame(written, map.get(1L));
    }

    @Test
    void writesTheReleasedRecordFormat() {
        elections.persist(1, LATER);
        String sequenceAndAbstains = "0000000000000001" + "01";
        String configuration = "0000000000000007" + "00000003" + "%016x".formatted(LATER.first()) + "00000003";
        String members = "00000003" + "0000000000000003" + "0000000000000005" + "0000000000000009";
        HardState lost = HardState.lost(LATER);
        assertEquals(
                sequenceAndAbstains + "%016x%016x".formatted(lost.term(), lost.vote()) + configuration + members,
                HexFormat.of().formatHex(map.getOrDefault(1L, new byte[0])));
    }

    @Test
    void aTruncatedRecordIsLostPermanently() {
        elections.load(1, FOUNDING);
        elections.persist(1, 7, 3);
        byte[] intact = map.getOrDefault(1L, new byte[0]);
        for (int length = 0; length < intact.length; length++) {
            map.put(1L, Arrays.copyOf(intact, length));
            assertEquals(HardState.lost(LATER), elections.load(1, LATER), "of " + length + " bytes");
        }
        elections.persist(1, 9, HardState.NO_MEMBER);
        elections.persist(1, LATER);
        assertEquals(HardState.lost(FOUNDING), elections.load(1, FOUNDING));
    }

    @Test
    void oldGroupsAreReducedToAMarkerAndTheOldestEvicted() {
        for (long group = 1; group <= StoredElections.KNOWN_MAX + 10; group++) {
            elections.load(group, FOUNDING);
        }
        long last = StoredElections.KNOWN_MAX + 10;
        assertEquals(StoredElections.KNOWN_MAX, map.size());
        assertFalse(map.containsKey(10L));
        assertFalse(
                elections.load(last - StoredElections.FULL_MAX + 1, FOUNDING).abstains());
        assertTrue(elections.load(last - StoredElections.FULL_MAX, FOUNDING).abstains());
    }

    private DiskStore open() throws StoreException {
        return DiskStore.open(directory, 1 << 20, Duration.ofDays(1), new Troubles());
    }
}
