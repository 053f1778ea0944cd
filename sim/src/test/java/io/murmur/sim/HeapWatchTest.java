package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapWatchTest {
    @Test
    void aHeapThatFillsLateInARunIsReportedOnce() {
        List<String> lines = new ArrayList<>();
        HeapWatch watch = new HeapWatch(lines::add);

        watch.check(600_000, 60_000);
        assertEquals(List.of(), lines);

        watch.check(630_000, 87_000);
        watch.check(660_000, 116_000);
        assertEquals(1, lines.size());
        assertTrue(lines.getFirst().contains("90 %"), lines.getFirst());
    }
}
