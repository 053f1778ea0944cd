package io.murmur.sim;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Warns once when garbage collection dominates the run. The JVM does not fail then; it only becomes very slow. */
final class HeapWatch {
    private static final int POLL_SECONDS = 30;

    private final Consumer<String> warn;
    private long lastUptimeMillis;
    private long lastCollectedMillis;
    private boolean warned;

    HeapWatch(Consumer<String> warn) {
        this.warn = warn;
    }

    /** Polls the collectors until the process exits. */
    void start() {
        var _ = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().name("heap-watch").daemon().factory())
                .scheduleWithFixedDelay(this::measure, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
    }

    private void measure() {
        long collected = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
        check(ManagementFactory.getRuntimeMXBean().getUptime(), collected);
    }

    /** Checks the GC overhead since the previous call. Both arguments are totals since JVM start. */
    void check(long uptimeMillis, long collectedMillis) {
        long percent = 100 * (collectedMillis - lastCollectedMillis) / (uptimeMillis - lastUptimeMillis);
        lastUptimeMillis = uptimeMillis;
        lastCollectedMillis = collectedMillis;
        if (percent >= 75 && !warned) {
            warned = true;
            warn.accept("murmur sim: garbage collection takes " + percent
                    + " % of the time: raise -Xmx in MURMUR_JAVA_OPTS, or simulate fewer agents");
        }
    }
}
