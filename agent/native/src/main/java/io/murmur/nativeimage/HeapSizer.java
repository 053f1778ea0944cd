package io.murmur.nativeimage;

import java.util.concurrent.locks.LockSupport;
import org.graalvm.nativeimage.RuntimeOptions;

/**
 * Sizes the young generation by the load. Even an idle agent fills it sooner or later, so it is part of its footprint.
 * Under load, a small one promotes requests that are still in progress.
 */
final class HeapSizer {
    private static final String YOUNG = "MaxNewSize";

    private HeapSizer() {}

    static void start(HeapSizes sizes) {
        RuntimeOptions.set(YOUNG, sizes.youngBytes());
        RuntimeOptions.set("MaxHeapSize", sizes.maxBytes());
        HeapLoad load = new HeapLoad(System.nanoTime());
        AfterCollections.run(() -> {
            if (load.begins(System.nanoTime())) {
                Thread.ofPlatform().daemon().name("murmur-heap").start(() -> follow(load, sizes));
            }
        });
    }

    private static void follow(HeapLoad load, HeapSizes sizes) {
        RuntimeOptions.set(YOUNG, sizes.busyYoungBytes());
        while (!load.hasEnded(System.nanoTime())) {
            LockSupport.parkNanos(HeapLoad.IDLE.toNanos() / 2);
        }
        RuntimeOptions.set(YOUNG, sizes.youngBytes());
        System.gc(); // returns unused heap, which an idle agent would keep for minutes
    }
}
