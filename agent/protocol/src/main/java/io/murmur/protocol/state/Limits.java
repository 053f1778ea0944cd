package io.murmur.protocol.state;

/**
 * The limits at which an agent's writes stop. From its peers it accepts {@link #ROOM} times as much.
 *
 * @param keyBytesMax the maximum key length in bytes, 1 to {@link #KEY_BYTES_CEILING}
 * @param valueBytesMax the maximum inline value length in bytes, 0 to {@link #VALUE_BYTES_CEILING}; larger values are
 *     stored by reference
 * @param entriesMax the maximum number of entries, including tombstones, 1 to {@link #ENTRIES_CEILING}
 * @param stateBytesMax the maximum total size of all encoded entries, at least 1
 * @param memoryBytesMax the maximum memory, counting each entry's encoding plus {@link #ENTRY_OVERHEAD_BYTES}, at least
 *     1
 */
public record Limits(int keyBytesMax, int valueBytesMax, int entriesMax, long stateBytesMax, long memoryBytesMax) {

    /** The memory that an entry needs for its hashes and trie nodes. Measured, and rounded up. */
    public static final int ENTRY_OVERHEAD_BYTES = 256;

    /** Covers both sides of a partition, and the writes that were in flight when each side filled up. */
    public static final double ROOM = 2 + 1 / 16.0;

    /** The hard limit on a key, in bytes. */
    public static final int KEY_BYTES_CEILING = 512;

    /** The hard limit on an inline value, in bytes. */
    public static final int VALUE_BYTES_CEILING = 16 * 1024;

    /** The hard limit on the number of entries. */
    public static final int ENTRIES_CEILING = 1 << 24;

    /** The hard limits on keys and values, with up to 1,048,576 entries and 256 MiB. */
    public static final Limits DEFAULT = new Limits(KEY_BYTES_CEILING, VALUE_BYTES_CEILING, 1 << 20, 256L << 20);

    /** Limits that admit any state. */
    static final Limits UNLIMITED = new Limits(KEY_BYTES_CEILING, VALUE_BYTES_CEILING, ENTRIES_CEILING, Long.MAX_VALUE);

    /** Creates limits without a memory bound. */
    public Limits(int keyBytesMax, int valueBytesMax, int entriesMax, long stateBytesMax) {
        this(keyBytesMax, valueBytesMax, entriesMax, stateBytesMax, Long.MAX_VALUE);
    }

    public Limits {
        require("keyBytesMax", keyBytesMax, 1, KEY_BYTES_CEILING);
        require("valueBytesMax", valueBytesMax, 0, VALUE_BYTES_CEILING);
        require("entriesMax", entriesMax, 1, ENTRIES_CEILING);
        require("stateBytesMax", stateBytesMax, 1, Long.MAX_VALUE);
        require("memoryBytesMax", memoryBytesMax, 1, Long.MAX_VALUE);
    }

    /** Estimates the memory that entries occupy. */
    public static long memoryBytes(int entries, long bytes) {
        return bytes + (long) entries * ENTRY_OVERHEAD_BYTES;
    }

    /** Returns the fraction of the tightest limit that entries take. */
    public double fill(int entries, long bytes) {
        return Math.max(
                (double) entries / entriesMax,
                Math.max((double) bytes / stateBytesMax, (double) memoryBytes(entries, bytes) / memoryBytesMax));
    }

    /** Returns what an agent with these limits accepts from its peers. */
    public Limits room() {
        return times(ROOM);
    }

    public Limits times(double factor) {
        return new Limits(
                keyBytesMax,
                valueBytesMax,
                (int) Math.min(ENTRIES_CEILING, factor * entriesMax),
                (long) (factor * stateBytesMax),
                (long) (factor * memoryBytesMax));
    }

    /** Returns the lower of each limit. */
    public Limits within(Limits other) {
        return new Limits(
                keyBytesMax,
                valueBytesMax,
                Math.min(entriesMax, other.entriesMax),
                Math.min(stateBytesMax, other.stateBytesMax),
                Math.min(memoryBytesMax, other.memoryBytesMax));
    }

    /** Returns whether an entry's key and value are within the limits. */
    public boolean admit(Entry entry) {
        return entry.keyLength() <= keyBytesMax
                && (entry.kind() != Kind.INLINE || entry.valueLength() <= valueBytesMax);
    }

    private static void require(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " " + value + " is not within " + min + " to " + max);
        }
    }
}
