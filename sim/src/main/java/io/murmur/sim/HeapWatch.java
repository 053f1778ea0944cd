package io.murmur.sim;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Says once that the heap is too small. The JVM does not fail then, so the run would crawl without a word. */
final class HeapWatch {
    private static final int LOOK_SECONDS = 30;

    private final Consumer<String> warn;
    private long lastUptimeMillis;
    private long lastCollectedMillis;
    private boolean warned;

    HeapWatch(Consumer<String> warn) {
        this.warn = warn;
    }

    /** Watches until the process ends. */
    void start() {
        var _ = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().name("heap-watch").daemon().factory())
                .scheduleWithFixedDelay(this::measure, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
    }

    private void measure() {
        long collected = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
        look(ManagementFactory.getRuntimeMXBean().getUptime(), collected);
    }

    /** Takes the time since the start, and how much of it went into collections. */
    void look(long uptimeMillis, long collectedMillis) {
        long percent = 100 * (collectedMillis - lastCollectedMillis) / (uptimeMillis - lastUptimeMillis);
        lastUptimeMillis = uptimeMillis;
        lastCollectedMillis = collectedMillis;
        if (percent >= 75 && !warned) {
            warned = true;
            warn.accept("murmur sim: collecting garbage takes " + percent
                    + " % of the time: raise -Xmx in MURMUR_JAVA_OPTS, or take fewer agents");
        }
    }
}
