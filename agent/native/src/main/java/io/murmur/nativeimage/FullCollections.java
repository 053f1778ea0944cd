package io.murmur.nativeimage;

import io.murmur.config.Platform;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;

/**
 * Measures the old generation after each full collection. The runtime's pool has no limit, and its usage includes all
 * garbage since then, which would raise the alert for a full heap.
 */
final class FullCollections {
    /** Alerts and rolled-up metrics recognise the pool by its first word. */
    private static final String NAME = "Old generation";

    // The runtime lists them from young to old.
    private static final GarbageCollectorMXBean COLLECTOR =
            ManagementFactory.getGarbageCollectorMXBeans().getLast();
    private static final MemoryPoolMXBean POOL = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getName().startsWith("old"))
            .findFirst()
            .orElseThrow();

    private static long count;
    private static volatile long usedBytes;

    static {
        onCollection();
        AfterCollections.run(FullCollections::onCollection);
    }

    private FullCollections() {}

    static Platform.OldGeneration last() {
        return new Platform.OldGeneration(NAME, usedBytes, HeapSizer.oldBytesMax());
    }

    private static void onCollection() {
        if (COLLECTOR.getCollectionCount() != count) {
            count = COLLECTOR.getCollectionCount();
            usedBytes = POOL.getUsage().getUsed();
        }
    }
}
