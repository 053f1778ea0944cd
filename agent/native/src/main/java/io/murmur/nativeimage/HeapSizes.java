package io.murmur.nativeimage;

/**
 * The sizes of the heap.
 *
 * @param youngBytes the young generation at rest
 * @param busyYoungBytes the young generation under load
 */
record HeapSizes(long maxBytes, long youngBytes, long busyYoungBytes) {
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

    /** The young generation leaves room for the five eighths that are budgeted. Its size is fixed unless it is 0. */
    static HeapSizes of(long maxBytes, long youngBytes) {
        if (youngBytes == 0) {
            return new HeapSizes(
                    maxBytes, YOUNG_BYTES_MIN, Math.clamp(maxBytes / 5, YOUNG_BYTES_MIN, BUSY_YOUNG_BYTES_MAX));
        }
        long fixed = Math.max(YOUNG_BYTES_MIN, Math.min(youngBytes, maxBytes / 4));
        return new HeapSizes(maxBytes, fixed, fixed);
    }
}
