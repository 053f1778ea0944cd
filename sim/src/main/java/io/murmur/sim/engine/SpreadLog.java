package io.murmur.sim.engine;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;

/** Counts the agents that have applied each tracked update, and records when they did. */
public final class SpreadLog implements EventSink.Factory {
    private static final int SLOTS_MIN = 16;

    private final List<ShardCounts> parts = new ArrayList<>();
    private long[] versions = new long[SLOTS_MIN];
    private long[] owners = new long[SLOTS_MIN];
    private int[] numbers = new int[SLOTS_MIN];
    private int size;
    /** The updates whose arrival times are recorded, by number. */
    private final BitSet timed = new BitSet();

    /** The counts of one shard. */
    private final class ShardCounts implements EventSink {
        private long[] counts = new long[1];
        private long[] lastNanos = new long[1];
        /** The arrival times that have not been drained, by update. */
        private final Map<Integer, LongStream.Builder> arrivals = new HashMap<>();

        @Override
        public void observe(int agent, long nowNanos, Event event) {
            if (event instanceof Event.EntryApplied applied) {
                count(applied.entry(), nowNanos);
            }
        }

        private void count(Entry entry, long nowNanos) {
            int number = find(entry.version(), entry.owner());
            if (number >= 0) {
                if (number >= counts.length) {
                    counts = Arrays.copyOf(counts, Math.max(number + 1, 2 * counts.length));
                    lastNanos = Arrays.copyOf(lastNanos, counts.length);
                }
                counts[number]++;
                lastNanos[number] = Math.max(lastNanos[number], nowNanos);
                if (timed.get(number)) {
                    arrivals.computeIfAbsent(number, _ -> LongStream.builder()).add(nowNanos);
                }
            }
        }
    }

    @Override
    public EventSink open(int first, int count) {
        ShardCounts part = new ShardCounts();
        parts.add(part);
        return part;
    }

    /** Starts tracking an update that was just written, and returns its number. The writer is its first holder. */
    public int track(Entry entry) {
        if (2 * size >= versions.length) {
            grow();
        }
        int slot = slot(entry.version(), entry.owner());
        versions[slot] = entry.version();
        owners[slot] = entry.owner();
        numbers[slot] = size;
        return size++;
    }

    /** Returns how many agents have applied an update, including its writer. */
    public long holders(int number) {
        long sum = 1;
        for (ShardCounts part : parts) {
            sum += number < part.counts.length ? part.counts[number] : 0;
        }
        return sum;
    }

    /** Returns when an agent last applied an update, or 0 if none has. */
    public long lastNanos(int number) {
        long last = 0;
        for (ShardCounts part : parts) {
            last = Math.max(last, number < part.lastNanos.length ? part.lastNanos[number] : 0);
        }
        return last;
    }

    /** Starts or stops recording when each agent applies an update. */
    public void setTimed(int number, boolean recorded) {
        timed.set(number, recorded);
    }

    /** Returns the sorted times at which agents have applied an update since the last call. */
    public long[] drainArrivals(int number) {
        return parts.stream()
                .map(part -> part.arrivals.remove(number))
                .filter(Objects::nonNull)
                .flatMapToLong(LongStream.Builder::build)
                .sorted()
                .toArray();
    }

    private int find(long version, long owner) {
        int slot = slot(version, owner);
        return versions[slot] == 0 ? -1 : numbers[slot];
    }

    private int slot(long version, long owner) {
        int mask = versions.length - 1;
        int slot = (int) SplitMix64.mix(version ^ owner) & mask;
        while (versions[slot] != 0 && (versions[slot] != version || owners[slot] != owner)) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void grow() {
        long[] oldVersions = versions;
        long[] oldOwners = owners;
        int[] oldNumbers = numbers;
        versions = new long[2 * oldVersions.length];
        owners = new long[versions.length];
        numbers = new int[versions.length];
        for (int i = 0; i < oldVersions.length; i++) {
            if (oldVersions[i] != 0) {
                int slot = slot(oldVersions[i], oldOwners[i]);
                versions[slot] = oldVersions[i];
                owners[slot] = oldOwners[i];
                numbers[slot] = oldNumbers[i];
            }
        }
    }
}
