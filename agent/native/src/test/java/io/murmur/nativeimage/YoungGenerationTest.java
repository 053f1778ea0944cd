package io.murmur.nativeimage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class YoungGenerationTest {
    private final YoungGeneration young = new YoungGeneration(new HeapSizes(192, 6, 32), 0);
    private long nowNanos;

    /** Returns how often the size has changed. */
    private int collect(int times, long intervalMillis) {
        int changes = 0;
        for (int i = 0; i < times; i++) {
            nowNanos += intervalMillis * 1_000_000;
            changes += young.onCollection(nowNanos) ? 1 : 0;
        }
        return changes;
    }

    @Test
    void briefBurstsLeaveItSmall() {
        assertEquals(0, collect(5, 10) + collect(1, 2_000) + collect(5, 10));
        assertEquals(6, young.bytes());
    }

    @Test
    void itGrowsOnceUnderLoadAndShrinksWhenIdle() {
        assertEquals(1, collect(100, 200) + collect(100, 2_000));
        assertEquals(32, young.bytes());
        assertEquals(1, collect(3, 60_000));
        assertEquals(6, young.bytes());
    }
}
