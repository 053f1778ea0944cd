package io.murmur.nativeimage;

import java.util.List;

/**
 * The sizes of the heap.
 *
 * @param youngBytes the young generation. Even an idle agent fills it sooner or later, so it is part of its footprint.
 */
record HeapSizes(long maxBytes, long youngBytes) {
    private static final long MEBI = 1 << 20;

    /** A full collection stops the agent. At this size, that of a full agent takes a fraction of the lease. */
    private static final long AGENT_BYTES_MAX = 256 * MEBI;

    private static final long BYTES_MIN = 32 * MEBI;

    /** Returns the defaults for a command, with the memory of the machine or container. */
    static HeapSizes of(String command, long memoryBytes) {
        if (List.of("agent", "init", "join").contains(command)) {
            // A full collection copies the heap, so the process can take twice this.
            return new HeapSizes(Math.clamp(memoryBytes / 4, BYTES_MIN, AGENT_BYTES_MAX), 8 * MEBI);
        }
        long maxBytes = Math.max(BYTES_MIN, memoryBytes / 2);
        return List.of("dev", "demo").contains(command)
                ? new HeapSizes(Math.min(maxBytes, 1024 * MEBI), Math.min(maxBytes / 4, 32 * MEBI))
                : new HeapSizes(maxBytes, 8 * MEBI);
    }
}
