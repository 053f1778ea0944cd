package io.murmur.sidecar.api.http;

import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.netty.util.internal.PlatformDependent;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the output that all clients of an agent have not read. Above two thirds, stalled readers are closed until they
 * hold one third, and large reads are refused. The last third is for output that cannot be repeated. Thread-safe.
 */
final class OutputBudget {
    private final long third;
    private final Troubles troubles;
    private final Set<UnreadOutput> holders = new HashSet<>();
    private long bytes;
    private volatile long reportedNanos;

    OutputBudget(long bytesMax, Troubles troubles) {
        this.third = bytesMax / 3;
        this.troubles = troubles;
    }

    /** The rest of the direct memory is for input, and for what the allocator rounds up. */
    static OutputBudget forJvm(Troubles troubles) {
        return new OutputBudget(Math.min(PlatformDependent.maxDirectMemory() / 8 * 3, 96 << 20), troubles);
    }

    synchronized void add(UnreadOutput reader, long more) {
        if (!reader.evicted) {
            bytes += more;
            var _ = reader.bytes.addAndGet(more) == 0 ? holders.remove(reader) : holders.add(reader);
        }
    }

    synchronized boolean hasRoom() {
        return bytes <= 2 * third;
    }

    /** Returns whether a response that the client could request again may be written now. */
    boolean admits(int length) {
        enforce();
        return length <= 64 << 10 || hasRoom();
    }

    /** Closes the readers that are beyond the budget. Their listeners run at once, so the caller must hold no lock. */
    void enforce() {
        for (UnreadOutput reader = hasRoom() ? null : evict(); reader != null; reader = evict()) {
            report("clients left too much output unread");
            reader.close();
        }
    }

    private synchronized @Nullable UnreadOutput evict() {
        var stalled = holders.stream().filter(UnreadOutput::isStalled).toList();
        boolean tooMuch = stalled.stream().mapToLong(each -> each.bytes.get()).sum() > third;
        if (!tooMuch && bytes <= 3 * third) {
            return null;
        }
        var worst = Collections.max(tooMuch ? stalled : holders, Comparator.comparingLong(UnreadOutput::cost));
        worst.evicted = true;
        holders.remove(worst);
        bytes -= worst.bytes.get();
        return worst;
    }

    void report(String cause) {
        reportedNanos = System.nanoTime();
        troubles.raise(Trouble.BUFFERS, "the API closed connections, because " + cause + "; see the agent's log");
    }

    void poll(long nowNanos) {
        if (nowNanos - reportedNanos > TimeUnit.MINUTES.toNanos(2)) { // longer than the interval of metrics
            troubles.clear(Trouble.BUFFERS, "the API's buffers have room again");
        }
    }
}
