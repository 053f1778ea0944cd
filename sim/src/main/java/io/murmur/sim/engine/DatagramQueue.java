package io.murmur.sim.engine;

import java.util.Arrays;
import java.util.function.LongConsumer;

/** The {@linkplain DatagramRecord records} that one thread has written for one shard and one step, in a list of chunks. */
final class DatagramQueue {
    private static final byte[] NO_SLAB = {};
    private static final int OFFSET_BITS = 11;
    private static final int RECEIVER_SHIFT = OFFSET_BITS + Integer.SIZE;

    private final ChunkPool pool;
    private int[] chunks = new int[2];
    private int count;
    /** The slab of the last chunk, and that chunk's unused part. */
    private byte[] slab = NO_SLAB;

    private int position;
    private int limit;

    DatagramQueue(ChunkPool pool) {
        this.pool = pool;
    }

    /** Makes room for a record, and returns its offset in {@link #slab}. */
    int reserve(ChunkPool.LocalCache cache, int size) {
        if (position + size > limit) {
            addChunk(cache);
        }
        position += size;
        return position - size;
    }

    boolean isEmpty() {
        return count == 0;
    }

    byte[] slab() {
        return slab;
    }

    private void addChunk(ChunkPool.LocalCache cache) {
        endChunk();
        chunks = count < chunks.length ? chunks : Arrays.copyOf(chunks, 2 * count);
        int chunk = cache.acquire();
        chunks[count++] = chunk;
        slab = pool.slab(chunk);
        position = ChunkPool.offset(chunk);
        limit = position + ChunkPool.CHUNK_BYTES;
    }

    private void endChunk() {
        if (position + DatagramRecord.BYTES_MIN <= limit) {
            DatagramRecord.writeEnd(slab, position);
        }
    }

    /** Passes on a <em>ticket</em> for each record: a number that locates it, and that sorts by receiver. */
    void forEach(LongConsumer tickets) {
        endChunk();
        for (int i = 0; i < count; i++) {
            byte[] bytes = pool.slab(chunks[i]);
            int start = ChunkPool.offset(chunks[i]);
            int at = 0;
            while (at + DatagramRecord.BYTES_MIN <= ChunkPool.CHUNK_BYTES) {
                long receiver = DatagramRecord.receiver(bytes, start + at);
                if (receiver == DatagramRecord.END) {
                    break;
                }
                tickets.accept(receiver << RECEIVER_SHIFT | (long) chunks[i] << OFFSET_BITS | at);
                at += DatagramRecord.size(DatagramRecord.length(bytes, start + at));
            }
        }
    }

    /**
     * Touches the records to load them into the CPU cache: each locates the next, so a scan would take its cache misses
     * one by one. The result is meaningless.
     */
    int prefetch() {
        int sum = 0;
        for (int i = 0; i < count; i++) {
            byte[] bytes = pool.slab(chunks[i]);
            int start = ChunkPool.offset(chunks[i]);
            int end = i == count - 1 ? position : start + ChunkPool.CHUNK_BYTES;
            for (int at = start; at < end; at += ChunkPool.LINE_BYTES) {
                sum += bytes[at];
            }
        }
        return sum;
    }

    /** Empties the queue, and releases its chunks. */
    void clear(ChunkPool.LocalCache cache) {
        for (int i = 0; i < count; i++) {
            cache.release(chunks[i]);
        }
        count = 0;
        position = 0;
        limit = 0;
    }

    static int receiver(long ticket) {
        return (int) (ticket >>> RECEIVER_SHIFT);
    }

    /** Returns the slab that contains a ticket's record. */
    static byte[] slab(ChunkPool pool, long ticket) {
        return pool.slab((int) (ticket >>> OFFSET_BITS));
    }

    /** Returns the offset of a ticket's record in its slab. */
    static int at(long ticket) {
        return ChunkPool.offset((int) (ticket >>> OFFSET_BITS)) + ((int) ticket & (ChunkPool.CHUNK_BYTES - 1));
    }
}
