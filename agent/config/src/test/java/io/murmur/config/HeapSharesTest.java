package io.murmur.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.text.ConfigException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HeapSharesTest {
    private static final long MEBI = 1 << 20;

    @Test
    void theBudgetLeavesThreeEighthsOfTheHeapFree() {
        for (long heap = 32 * MEBI; heap <= 4_096 * MEBI; heap += 32 * MEBI) {
            HeapShares shares = HeapShares.of(Config.DEFAULT, heap);
            long budget = shares.entries().memoryBytesMax()
                    + shares.home().memoryBytesMax()
                    + shares.contentBytes()
                    + 3 * shares.historyBytes();
            assertTrue(budget <= heap * 5 / 8, budget + " of " + heap);
            assertTrue(shares.entries().memoryBytesMax() >= MEBI, "too little capacity with a heap of " + heap);
        }
    }

    @Test
    void theDefaultLimitsFitAHeapOfOneGibibyte() {
        HeapShares shares = HeapShares.of(Config.DEFAULT, 1_024 * MEBI);
        assertFalse(shares.isTooSmallFor(Config.DEFAULT));
        assertEquals(64 * MEBI, shares.contentBytes());
    }

    @Test
    void theSwarmsCapacityReplacesTheHeapsShareButNoSetting() throws ConfigException {
        Capacity swarm = Capacity.of(100 * MEBI);
        Config lower = ConfigReader.read("test", "limits: {heap: 64MiB, entries: 9}", Map.of());

        assertEquals(100 * MEBI, HeapShares.writable(Config.DEFAULT, swarm).memoryBytesMax());
        assertEquals(12 * MEBI, HeapShares.writable(lower, swarm).memoryBytesMax());
        assertEquals(9, HeapShares.writable(lower, swarm).entriesMax());
    }

    @Test
    void agentsWithACommonHeapLimitHaveTheSameCapacity() throws ConfigException {
        Config common = ConfigReader.read("test", "limits: {heap: 64MiB}", Map.of());
        HeapShares large = HeapShares.of(common, 512 * MEBI);
        assertEquals(HeapShares.of(Config.DEFAULT, 64 * MEBI), large);
        assertFalse(large.isTooSmallFor(common));
        assertTrue(HeapShares.of(common, 32 * MEBI).isTooSmallFor(common));
    }

    @Test
    void aSmallHeapReportsItsCapacity() {
        HeapShares shares = HeapShares.of(Config.DEFAULT, 64 * MEBI);
        assertTrue(shares.isTooSmallFor(Config.DEFAULT));
        assertTrue(shares.toString().startsWith("a heap of 64 MiB fits 12 MiB of entries and 6 MiB"), shares::toString);
        assertTrue(HeapShares.of(Config.DEFAULT, 16 * MEBI).capacity().endsWith("512 KiB of large values"));
    }
}
