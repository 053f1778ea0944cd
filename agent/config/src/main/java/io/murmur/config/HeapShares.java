package io.murmur.config;

import com.sun.management.OperatingSystemMXBean;
import io.murmur.protocol.state.Limits;
import java.lang.management.ManagementFactory;
import java.util.Locale;

/**
 * The heap budget: the configured limits, reduced to fit the memory of this process. The rest of the heap is left for
 * work in progress and for the garbage collector.
 *
 * @param heapBytes the size of a JVM's heap that holds as much as this process's, or {@code limits.heap} if that is lower
 * @param entries the limits for replicated entries
 * @param home the limits for entries of scope agent
 * @param contentBytes the budget for large values
 * @param historyBytes the budget for each of the watch history, the proof cache and the signature cache
 */
public record HeapShares(long heapBytes, Limits entries, Limits home, long contentBytes, long historyBytes) {
    private static final long MEBI = 1 << 20;
    /** The measured footprint of an agent without entries, including telemetry. */
    private static final long AGENT_BYTES = 16 * MEBI;

    /** The heap that the launcher has added for entries beyond the limits. */
    private static final String SPARE_MIB = "murmur.spareHeapMiB";

    /** The footprint of one cached signature. */
    private static final long SEAL_BYTES = 256;

    /** Budgets the heap of this process, capped at half the memory of the machine or container. */
    public static HeapShares of(Config config) {
        long heap = Runtime.getRuntime().maxMemory() - Long.getLong(SPARE_MIB, 0) * MEBI;
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            heap = Math.min(heap, system.getTotalMemorySize() / 2);
        }
        return of(config, (long) (heap / Platform.CURRENT.objectScale()));
    }

    /** Budgets a heap of the given size. Five eighths of it are for long-lived data. */
    static HeapShares of(Config config, long ownBytes) {
        long commonBytes = config.limits().heap().bytes();
        long heapBytes = commonBytes == 0 ? ownBytes : Math.min(ownBytes, commonBytes);
        long share = Math.max(2 * MEBI, heapBytes * 5 / 8 - AGENT_BYTES) / 8;
        long contents = Math.min(config.limits().contents().bytes(), 2 * share);
        Limits limits = config.limits().limits();
        return new HeapShares(
                heapBytes, within(limits, 6 * share - contents), within(limits, share), contents, share / 3);
    }

    /** Returns a heap, in MiB, that is sized for a capacity. */
    public static long mebibytesFor(Capacity swarm) {
        return (long) Math.ceil((2 * swarm.entryBytes() + AGENT_BYTES) * 1.6 * Platform.CURRENT.objectScale() / MEBI);
    }

    private static Limits within(Limits limits, long memoryBytes) {
        return new Limits(
                limits.keyBytesMax(), limits.valueBytesMax(), limits.entriesMax(), limits.stateBytesMax(), memoryBytes);
    }

    /** Returns the most that these limits admit. */
    public Capacity holds() {
        long ofLimits = Limits.memoryBytes(entries.entriesMax(), Math.min(entries.stateBytesMax(), 1L << 39));
        return new Capacity(
                Math.max(Capacity.ENTRY_BYTES_MIN, Math.min(entries.memoryBytesMax(), ofLimits)),
                Math.min(contentBytes, 1L << 39));
    }

    /** Returns what fits whatever the size of the entries, if a lowered setting limits them, and else {@link #holds}. */
    public Capacity surelyHolds() {
        Capacity most = holds();
        long bytes = Math.min(most.entryBytes(), Math.min(ofStateSetting(), ofEntriesSetting()));
        return new Capacity(Math.max(Capacity.ENTRY_BYTES_MIN, bytes), most.contentBytes());
    }

    private long ofStateSetting() {
        return entries.stateBytesMax() < Limits.DEFAULT.stateBytesMax() ? entries.stateBytesMax() : Long.MAX_VALUE;
    }

    private long ofEntriesSetting() {
        return entries.entriesMax() < Limits.DEFAULT.entriesMax()
                ? Limits.memoryBytes(entries.entriesMax(), 0)
                : Long.MAX_VALUE;
    }

    /** Returns whether a lowered setting can stop entries before the heap does. */
    public boolean isLimitedBySetting() {
        return Math.min(ofStateSetting(), ofEntriesSetting()) < entries.memoryBytesMax();
    }

    /** Returns the limits on writes in a swarm with a capacity, which replaces the heap's share but no setting. */
    public static Limits writable(Config config, Capacity swarm) {
        long ofSetting = config.limits().heap().bytes() == 0
                ? Long.MAX_VALUE
                : of(config, Long.MAX_VALUE).entries.memoryBytesMax();
        return within(config.limits().limits(), Math.min(swarm.entryBytes(), ofSetting));
    }

    /** Returns the capacity of the signature cache, at most {@code wanted}. */
    public int seals(int wanted) {
        return (int) Math.min(wanted, historyBytes / SEAL_BYTES);
    }

    /** Returns whether the heap is too small for the configured limits, unless {@code limits.heap} asks for that. */
    public boolean isTooSmallFor(Config config) {
        LimitConfig limits = config.limits();
        return heapBytes != limits.heap().bytes()
                && (entries.memoryBytesMax() < limits.state().bytes()
                        || contentBytes < limits.contents().bytes());
    }

    /** Describes the agent's capacity, for the log. */
    public String capacity() {
        String setting = ofStateSetting() < ofEntriesSetting()
                ? "limits.state is " + Capacity.size(entries.stateBytesMax())
                : "limits.entries is " + entries.entriesMax();
        boolean lowered = isLimitedBySetting();
        return String.format(
                Locale.ROOT,
                "a heap of %d MiB fits %s of entries and %s of large values%s",
                Math.round(heapBytes * Platform.CURRENT.objectScale() / MEBI),
                Capacity.size(Math.min(entries.memoryBytesMax(), lowered ? Long.MAX_VALUE : entries.stateBytesMax())),
                Capacity.size(contentBytes),
                lowered ? ", but " + setting : "");
    }

    /** Describes the capacity, and how to raise it. */
    @Override
    public String toString() {
        if (isLimitedBySetting()) {
            return capacity();
        }
        return capacity() + "; raise it with -Xmx in " + Platform.CURRENT.optionsVariable()
                + ", and limits.heap if it is set";
    }
}
