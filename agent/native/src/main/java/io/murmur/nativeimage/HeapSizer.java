package io.murmur.nativeimage;

import java.util.concurrent.locks.LockSupport;
import org.graalvm.nativeimage.RuntimeOptions;

/**
 * Sizes the young generation by the load. Even an idle agent fills it sooner or later, so it is part of its footprint.
 * Under load, a small one promotes requests that are still in progress.
 */
final class HeapSizer {
    /** Unlike the size in bytes, which overrides it, this can change after the start. At 0, the minimum applies. */
    private static final String YOUNG_PERCENT = "MaximumYoungGenerationSizePercent";

    private static final String YOUNG_BYTES = "MaxNewSize";

    private HeapSizer() {}

    static void start(HeapSizes sizes) {
        RuntimeOptions.set(YOUNG_PERCENT, 0);
        RuntimeOptions.set(YOUNG_BYTES, sizes.fixedYoungBytes());
        RuntimeOptions.set("MaxHeapSize", sizes.maxBytes());
        HeapLoad load = new HeapLoad(System.nanoTime());
        AfterCollections.run(() -> {
            if (load.begins(System.nanoTime())) {
                Thread.ofPlatform().daemon().name("murmur-heap").start(() -> follow(load, sizes));
            }
        });
    }

    /** Returns the present limit of the old generation. */
    static long oldBytesMax() {
        long heapBytes = Runtime.getRuntime().maxMemory();
        long fixedBytes = RuntimeOptions.<Long>get(YOUNG_BYTES);
        long sharedBytes = heapBytes / 100 * RuntimeOptions.<Integer>get(YOUNG_PERCENT);
        return heapBytes - (fixedBytes != 0 ? fixedBytes : Math.max(sharedBytes, HeapSizes.YOUNG_BYTES_MIN));
    }

    private static void follow(HeapLoad load, HeapSizes sizes) {
        RuntimeOptions.set(YOUNG_PERCENT, sizes.busyYoungPercent());
        while (!load.hasEnded(System.nanoTime())) {
            LockSupport.parkNanos(HeapLoad.IDLE.toNanos() / 2);
        }
        RuntimeOptions.set(YOUNG_PERCENT, 0);
        System.gc(); // returns unused heap, which an idle agent would keep for minutes
    }
}
