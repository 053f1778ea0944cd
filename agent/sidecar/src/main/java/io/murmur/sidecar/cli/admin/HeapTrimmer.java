package io.murmur.sidecar.cli.admin;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/**
 * Returns unused heap to the operating system once the process has become idle after its heap grew. The collector does
 * not do that by itself, because an idle process rarely collects. Only for a JVM that belongs to the agent.
 */
final class HeapTrimmer {
    static final int CHECK_SECONDS = 5;

    /** The process is idle while it would take this many checks to allocate its heap once. */
    private static final int IDLE_TURNOVER = 16;

    private static final int IDLE_CHECKS_MIN = 2;

    /** How long concurrent collections get to shrink a heap that is too large to compact. */
    private static final int TRIM_CHECKS_MAX = 4;

    /** The time between two trims, so that a recurring burst does not resize the heap each time. */
    private static final int PAUSE_CHECKS = 12;

    /** Compaction stops the agent, so it is limited to a heap for which that takes about a probe's timeout. */
    private static final long COMPACTED_BYTES_MAX = 48 << 20;

    private final Runtime runtime = Runtime.getRuntime();
    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);

    /** The previous values of the options that the current trim has changed, the last one first. */
    private final Deque<Map.Entry<String, String>> overridden = new ArrayDeque<>();

    private long allocatedBytes = threads.getTotalThreadAllocatedBytes();
    private long trimmedBytes;
    private int idleChecks;
    private int checksLeft;

    /** Called every {@link #CHECK_SECONDS}. */
    void check() {
        long before = allocatedBytes;
        allocatedBytes = threads.getTotalThreadAllocatedBytes();
        boolean idle = allocatedBytes - before < runtime.totalMemory() / IDLE_TURNOVER;
        idleChecks = idle ? Math.min(idleChecks + 1, IDLE_CHECKS_MIN) : 0;
        checksLeft = Math.max(0, checksLeft - 1);
        if (overridden.isEmpty()) {
            if (idleChecks < IDLE_CHECKS_MIN || checksLeft > 0 || runtime.totalMemory() <= trimmedBytes * 3 / 2) {
                return;
            }
            begin();
        }
        if (!idle) {
            end();
        } else if (runtime.totalMemory() - runtime.freeMemory() <= COMPACTED_BYTES_MAX) {
            System.gc();
            complete();
        } else if (checksLeft == 0) {
            complete();
        }
    }

    /** Makes G1 collect concurrently, and keep little free space. Under load these settings would cost throughput. */
    private void begin() {
        checksLeft = TRIM_CHECKS_MAX;
        override("MinHeapFreeRatio", 0);
        override("MaxHeapFreeRatio", 20);
        override("G1PeriodicGCInterval", CHECK_SECONDS * 1_000 / 2);
    }

    private void override(String option, int value) {
        overridden.push(Map.entry(option, jvm.getVMOption(option).getValue()));
        jvm.setVMOption(option, Integer.toString(value));
    }

    private void complete() {
        trimmedBytes = runtime.totalMemory();
        end();
    }

    private void end() {
        overridden.forEach(option -> jvm.setVMOption(option.getKey(), option.getValue()));
        overridden.clear();
        checksLeft = PAUSE_CHECKS;
    }
}
