package io.murmur.sim.engine;

import java.util.Arrays;

/**
 * The datagrams that a shard receives in one step, ordered by receiver, time, sender and sequence number. They are
 * grouped by receiver in per-thread scratch space.
 */
final class ShardInbox {
    private static final int LINE_BYTES = 64;

    private final ChunkPool pool;
    private int[] chunks = new int[64];
    private int chunkCount;
    private int[] receivers = new int[1_024];
    private long[] locations = new long[1_024];
    private long[] sorted = new long[1_024];
    private int[] starts = new int[64];
    private int size;
    /** Whether the records arrived in time and sender order, as those of one lockstep wave do. */
    private boolean ordered = true;

    private long lastOrder;

    @SuppressWarnings("UnusedVariable") // stops the JIT from eliminating the reads
    private int blackhole;

    ShardInbox(ChunkPool pool) {
        this.pool = pool;
    }

    /** Adds a queue's records and takes ownership of its chunks. */
    void gather(DatagramQueue queue) {

        for (int i = 0; i < queue.chunks(); i++) {
            if (chunkCount == chunks.length) {
                chunks = Arrays.copyOf(chunks, 2 * chunkCount);
            }
            chunks[chunkCount] = queue.chunk(i);
            scan(chunks[chunkCount++], queue.bytes(i));
        }
        queue.clear();
    }

    private void scan(int chunk, int bytes) {
        byte[] slab = pool.slab(chunk);
        int at = ChunkPool.offset(chunk);
        int end = at + bytes;
        for (int line = at; line < end; line += LINE_BYTES) {
            blackhole += slab[line]; // prefetch: each record locates the next, so cache misses would not overlap
        }
        while (at + DatagramQueue.HEADER_BYTES <= end) {
            int receiver = DatagramQueue.i32(slab, at);
            if (receiver == DatagramQueue.END) {
                return;
            }
            if (size == receivers.length) {
                receivers = Arrays.copyOf(receivers, 2 * size);
                locations = Arrays.copyOf(locations, 2 * size);
            }
            long order = (long) DatagramQueue.i32(slab, at + DatagramQueue.TIME_AT) << 32
                    | DatagramQueue.i32(slab, at + DatagramQueue.SENDER_AT);
            ordered &= order >= lastOrder;
            lastOrder = order;
            receivers[size] = receiver;
            locations[size++] = (long) chunk << 32 | at;
            at += DatagramQueue.HEADER_BYTES + DatagramQueue.u16(slab, at + DatagramQueue.LENGTH_AT);
        }
    }

    /** Groups the datagrams by receiver, for a shard of {@code agents} agents. */
    void sort(int agents) {
        if (starts.length < agents + 1) {
            starts = new int[agents + 1];
        }
        if (sorted.length < size) {
            sorted = new long[locations.length];
        }
        Arrays.fill(starts, 0, agents + 1, 0);
        for (int i = 0; i < size; i++) {
            starts[receivers[i] + 1]++;
        }
        for (int i = 0; i < agents; i++) {
            starts[i + 1] += starts[i];
        }
        for (int i = 0; i < size; i++) {
            sorted[starts[receivers[i]]++] = locations[i];
        }
        // each start has advanced to the next receiver's start, so shift them back
        System.arraycopy(starts, 0, starts, 1, agents);
        starts[0] = 0;
    }

    /** Groups the datagrams by receiver, in a time that does not depend on the shard's size. */
    void sortSparse() {
        if (sorted.length < size) {
            sorted = new long[locations.length];
        }
        for (int i = 0; i < size; i++) {
            sorted[i] = (long) receivers[i] << Integer.SIZE | i;
        }
        Arrays.sort(sorted, 0, size);
        for (int i = 0; i < size; i++) {
            receivers[i] = (int) (sorted[i] >>> Integer.SIZE);
            sorted[i] = locations[(int) sorted[i]];
        }
    }

    /** Returns a record's receiver after {@link #sortSparse}, or {@link Integer#MAX_VALUE} after the last record. */
    int receiver(int index) {
        return index < size ? receivers[index] : Integer.MAX_VALUE;
    }

    int size() {
        return size;
    }

    /** Returns the index of a receiver's first record. Its records end where the next receiver's start. */
    int first(int receiver) {
        return starts[receiver];
    }

    /** Returns the slab that contains a record. */
    byte[] slab(int index) {
        return slab(sorted[index]);
    }

    private byte[] slab(long location) {
        return pool.slab((int) (location >>> 32));
    }

    /** Returns a record's offset in its slab. */
    int at(int index) {
        return (int) sorted[index];
    }

    /** Touches a range of records to load them into the CPU cache. The result is meaningless. */
    int prefetch(int from, int to) {
        int sum = 0;
        for (int i = from; i < to; i++) {
            byte[] slab = slab(i);
            sum += slab[at(i)] + slab[Math.min(slab.length - 1, at(i) + LINE_BYTES)];
        }
        return sum;
    }

    /** Sorts one receiver's records by time, then sender. The sort is stable. */
    void sortByTime(int from, int to) {
        if (ordered) {
            return;
        }
        for (int i = from + 1; i < to; i++) {
            long moving = sorted[i];
            int j = i;
            while (j > from && isAfter(sorted[j - 1], moving)) {
                sorted[j] = sorted[--j];
            }
            sorted[j] = moving;
        }
    }

    private boolean isAfter(long location, long other) {
        int time = field(location, DatagramQueue.TIME_AT);
        int otherTime = field(other, DatagramQueue.TIME_AT);
        return time != otherTime
                ? time > otherTime
                : field(location, DatagramQueue.SENDER_AT) > field(other, DatagramQueue.SENDER_AT);
    }

    private int field(long location, int at) {
        return DatagramQueue.i32(slab(location), (int) location + at);
    }

    /** Returns a record's time, in nanoseconds from the start of the step. */
    int time(int index) {
        return field(sorted[index], DatagramQueue.TIME_AT);
    }

    /** Empties the inbox and releases its chunks. */
    void release(ChunkPool.LocalCache cache) {
        for (int i = 0; i < chunkCount; i++) {
            cache.release(chunks[i]);
        }
        chunkCount = 0;
        size = 0;
        ordered = true;
        lastOrder = 0;
    }
}
