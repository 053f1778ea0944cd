package io.murmur.nativeimage;

/**
 * The sizes of the heap.
 *
 * @param fixedYoungBytes the young generation that the user has set, or 0 if it follows the load
 */
record HeapSizes(long maxBytes, long fixedYoungBytes) {
    private static final long MEBI = 1 << 20;

    /** A full collection stops the agent. At this size, that of a full agent takes a fraction of the lease. */
    private static final long AGENT_BYTES_MAX = 192 * MEBI;

    private static final long BYTES_MIN = 32 * MEBI;

    /** The runtime's minimum: three spaces of 4 MiB, of which an idle agent uses little more than one. */
    static final long YOUNG_BYTES_MIN = 12 * MEBI;

    private static final long BUSY_YOUNG_BYTES_MAX = 40 * MEBI;

    /** Returns the default maximum for a command, with the memory of the machine or container. */
    static long maxBytes(String command, long memoryBytes) {
        // A full collection copies the heap, so the process can take twice as much.
        return switch (command) {
            case "agent", "init", "join" -> Math.clamp(memoryBytes / 4, BYTES_MIN, AGENT_BYTES_MAX);
            case "dev", "demo" -> Math.clamp(memoryBytes / 3, BYTES_MIN, 1024 * MEBI);
            default -> Math.max(BYTES_MIN, memoryBytes / 2);
        };
    }

    HeapSizes {
        // The young generation leaves room for the five eighths that are budgeted.
        if (fixedYoungBytes != 0) {
            fixedYoungBytes = Math.max(YOUNG_BYTES_MIN, Math.min(fixedYoungBytes, maxBytes / 4));
        }
    }

    /** Returns the young generation's share of the heap under load. */
    int busyYoungPercent() {
        return Math.clamp(100 * BUSY_YOUNG_BYTES_MAX / maxBytes, 1, 20);
    }
}
