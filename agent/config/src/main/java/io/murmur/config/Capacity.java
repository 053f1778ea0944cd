package io.murmur.config;

import io.murmur.protocol.state.Limits;
import java.util.Locale;

/**
 * How much a swarm or an agent stores.
 *
 * @param entryBytes the size of all entries, each with {@link Limits#ENTRY_OVERHEAD_BYTES}
 * @param contentBytes the size of all large values
 */
public record Capacity(long entryBytes, long contentBytes) {
    static final long ENTRY_BYTES_MIN = 64 << 10;

    private static final long MEBI = 1 << 20;
    private static final long BYTES_MAX = 1L << 40;

    public Capacity {
        if (!isValid(entryBytes, contentBytes)) {
            throw new IllegalArgumentException("a capacity must be from 64KiB to 1024GiB, such as 32MiB");
        }
    }

    public static boolean isValid(long entryBytes, long contentBytes) {
        return entryBytes >= ENTRY_BYTES_MIN
                && entryBytes <= BYTES_MAX
                && contentBytes >= 0
                && contentBytes <= BYTES_MAX;
    }

    /** Returns a capacity with as many large values as a default agent has beside these entries. */
    public static Capacity of(long entryBytes) {
        return new Capacity(
                entryBytes,
                Math.min(entryBytes / 2, LimitConfig.DEFAULT.contents().bytes()));
    }

    /** Returns whether this is clearly less than another. The heaps of equal machines differ a little. */
    public boolean isBelow(Capacity other) {
        return entryBytes < other.entryBytes * 15 / 16 || contentBytes < other.contentBytes * 15 / 16;
    }

    /** Formats a number of bytes for people, rounded down. */
    public static String size(long bytes) {
        return bytes < MEBI || (bytes < 10 * MEBI && bytes % MEBI != 0) ? bytes / 1024 + " KiB" : bytes / MEBI + " MiB";
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%s of entries and %s of large values", size(entryBytes), size(contentBytes));
    }
}
