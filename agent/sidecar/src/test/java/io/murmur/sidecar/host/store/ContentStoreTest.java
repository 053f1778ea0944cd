package io.murmur.sidecar.host.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ContentStoreTest {
    private static final Bytes VALUE = Bytes.of(new byte[10]);

    private final ContentStore store = new ContentStore(20, () -> {});

    private static Hash hash(int number) {
        return new Hasher().value(new byte[] {(byte) number}, 0, 1);
    }

    @Test
    void writersStopBeforeReceivers() {
        store.limit(10, 20, Long.MAX_VALUE);
        assertTrue(store.put(hash(0), VALUE));
        assertFalse(store.put(hash(1), VALUE));
        for (int i = 1; i < 6; i++) {
            store.putFetched(hash(i), VALUE);
        }
        assertEquals(40, store.bytes());
    }

    @Test
    void aShrinkingMarginEvictsOnlyUnusedValuesThatWereFetchedIntoIt() {
        store.limit(20, 30, Long.MAX_VALUE);
        for (int i = 0; i < 5; i++) {
            store.putFetched(hash(i), VALUE);
        }
        store.claim(hash(2));
        assertTrue(store.put(hash(3), VALUE), "a local write makes it this agent's own");
        store.limit(20, 0, Long.MAX_VALUE);
        assertEquals(Set.of(hash(0), hash(1), hash(2), hash(3)), store.hashes());
    }

    @Test
    void aValueThatMayBeTheOnlyCopyGetsNoRoomFromWhichItCouldBeEvicted() {
        ContentStore small = new ContentStore(10, () -> {});

        small.limit(10, 100, 15);

        assertTrue(small.hasRoom(15));
        assertFalse(small.hasRoom(16));
    }

    @Test
    void aValueThatWasOnlyReadMakesRoomUnlessAPeerReliesOnIt() {
        store.limit(20, 0, 5);
        store.putFetched(hash(0), VALUE);
        store.putFetched(hash(1), VALUE);
        store.keep(hash(0));
        assertEquals(VALUE, store.get(hash(1)));
        assertEquals(Set.of(hash(0)), store.hashes());

        assertTrue(store.put(hash(2), VALUE));

        assertEquals(VALUE, store.get(hash(0)));
        assertNull(store.get(hash(1)));
        assertFalse(store.hasRoom(VALUE.length()));
    }

    @Test
    void aSweepErasesCachedValuesToo() {
        store.limit(20, 0, 5);
        store.putFetched(hash(0), VALUE);

        store.evict(_ -> false);

        assertNull(store.get(hash(0)));
    }
}
