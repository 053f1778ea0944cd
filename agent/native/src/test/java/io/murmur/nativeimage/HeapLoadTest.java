package io.murmur.nativeimage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class HeapLoadTest {
    private static final long SECOND = 1_000_000_000;

    private final HeapLoad load = new HeapLoad(0);
    private long nowNanos;

    /** Returns how many loads have begun. */
    private int collect(int times, long intervalNanos) {
        int loads = 0;
        for (int i = 0; i < times; i++) {
            nowNanos += intervalNanos;
            loads += load.begins(nowNanos) ? 1 : 0;
        }
        return loads;
    }

    @Test
    void briefBurstsAreNoLoad() {
        assertEquals(0, collect(5, SECOND / 100) + collect(1, 2 * SECOND) + collect(5, SECOND / 100));
        assertTrue(load.hasEnded(nowNanos));
    }

    @Test
    void aLoadBeginsOnceAndLastsUntilCollectionsStop() {
        for (int turn = 0; turn < 2; turn++) {
            assertEquals(1, collect(100, SECOND / 5) + collect(100, 2 * SECOND) + collect(100, SECOND / 5));
            assertFalse(load.hasEnded(nowNanos + 9 * SECOND));
            nowNanos += 10 * SECOND;
            assertTrue(load.hasEnded(nowNanos));
        }
    }
}
