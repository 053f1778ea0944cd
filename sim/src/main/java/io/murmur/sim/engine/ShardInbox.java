package io.murmur.sim.engine;

import java.util.Arrays;

/**
 * The datagrams that a shard receives in one step. They are ordered by receiver, then by time, by sender, and by
 * sequence. This is a counting sort by receiver in scratch space of one thread.
 */
final class ShardInbox {
    private static final int LINE_BYTES = 64;

    private final ChunkPool pool;
    private int[] chunks = new int[64];
    private int chunkCount;
    private int[] receivers = new int[1_024];
    private long[] places = new long[1_024];
    private long[] sorted = new long[1_024];
    private int[] starts = new int[64];
    private int size;
    /** Whether the records came in the order of time and sender. Those of one wave do. */
    private boolean ordered = true;

    private long lastOrder;

    @SuppressWarnings("UnusedVariable") // the compiler would drop reads whose results go nowhere
    private int kept;

    ShardInbox(ChunkPool pool) {
        this.pool = pool;
    }

    /** Takes in a stream's records, and takes over its chunks. */
    void gather(Stream stream) {

        for (int i = 0; i < stream.chunks(); i++) {
            if (chunkCount == chunks.length) {
                chunks = Arrays.copyOf(chunks, 2 * chunkCount);
            }
            chunks[chunkCount] = stream.chunk(i);
            scan(chunks[chunkCount++], stream.bytes(i));
        }
        stream.clear();
    }

    private void scan(int chunk, int bytes) {
        byte[] slab = pool.slab(chunk);
        int at = ChunkPool.begin(chunk);
        int end = at + bytes;
        for (int line = at; line < end; line += LINE_BYTES) {
            kept += slab[line]; // only a record tells where the next one is, so each would be waited for in turn
        }
        while (at + Stream.HEADER_BYTES <= end) {
            int receiver = Stream.i32(slab, at);
            if (receiver == Stream.END) {
                return;
            }
            if (size == receivers.length) {
                receivers = Arrays.copyOf(receivers, 2 * size);
                places = Arrays.copyOf(places, 2 * size);
            }
            long order = (long) Stream.i32(slab, at + Stream.TIME_AT) << 32 | Stream.i32(slab, at + Stream.SENDER_AT);
            ordered &= order >= lastOrder;
            lastOrder = order;
            receivers[size] = receiver;
            places[size++] = (long) chunk << 32 | at;
            at += Stream.HEADER_BYTES + Stream.u16(slab, at + Stream.LENGTH_AT);
        }
    }

    /** Sorts the gathered datagrams, for a shard of that many agents. Returns the most that one of them gets. */
    int sort(int agents) {
        if (starts.length < agents + 1) {
            starts = new int[agents + 1];
        }
        if (sorted.length < size) {
            sorted = new long[places.length];
        }
        Arrays.fill(starts, 0, agents + 1, 0);
        for (int i = 0; i < size; i++) {
            starts[receivers[i] + 1]++;
        }
        int most = 0;
        for (int i = 0; i < agents; i++) {
            most = Math.max(most, starts[i + 1]);
            starts[i + 1] += starts[i];
        }
        for (int i = 0; i < size; i++) {
            sorted[starts[receivers[i]]++] = places[i];
        }
        // each start has moved to its end, which is the next one's start
        System.arraycopy(starts, 0, starts, 1, agents);
        starts[0] = 0;
        return most;
    }

    /** Holds no datagrams from now on, for a shard of that many agents. */
    void clear(int agents) {
        if (starts.length < agents + 1) {
            starts = new int[agents + 1];
        }
        Arrays.fill(starts, 0, agents + 1, 0);
    }

    int size() {
        return size;
    }

    /** Returns the first record of a receiver. Its records end where those of the next receiver begin. */
    int first(int receiver) {
        return starts[receiver];
    }

    /** Returns the array that holds a record. */
    byte[] slab(int index) {
        return slab(sorted[index]);
    }

    private byte[] slab(long place) {
        return pool.slab((int) (place >>> 32));
    }

    /** Returns where a record begins in its array. */
    int at(int index) {
        return (int) sorted[index];
    }

    /** Reads the beginning of some records, so that the processor fetches them. The result means nothing. */
    int prefetch(int from, int to) {
        int sum = 0;
        for (int i = from; i < to; i++) {
            byte[] slab = slab(i);
            sum += slab[at(i)] + slab[Math.min(slab.length - 1, at(i) + LINE_BYTES)];
        }
        return sum;
    }

    /** Orders the records of one receiver by time, then by sender. Records of one sender keep their order. */
    void sortByTime(int receiver) {
        if (ordered) {
            return;
        }
        int from = starts[receiver];
        for (int i = from + 1; i < starts[receiver + 1]; i++) {
            long moving = sorted[i];
            int j = i;
            while (j > from && isAfter(sorted[j - 1], moving)) {
                sorted[j] = sorted[--j];
            }
            sorted[j] = moving;
        }
    }

    private boolean isAfter(long place, long other) {
        int time = field(place, Stream.TIME_AT);
        int otherTime = field(other, Stream.TIME_AT);
        return time != otherTime ? time > otherTime : field(place, Stream.SENDER_AT) > field(other, Stream.SENDER_AT);
    }

    private int field(long place, int at) {
        return Stream.i32(slab(place), (int) place + at);
    }

    /** Returns the time of a record, in nanoseconds from the beginning of the step. */
    int time(int index) {
        return field(sorted[index], Stream.TIME_AT);
    }

    /** Forgets everything, and returns the chunks. */
    void release(ChunkPool.Shelf shelf) {
        for (int i = 0; i < chunkCount; i++) {
            shelf.give(chunks[i]);
        }
        chunkCount = 0;
        size = 0;
        ordered = true;
        lastOrder = 0;
    }
}
