package io.murmur.sim.engine;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A FIFO queue of the datagrams from one shard to another that are due in the same step, stored as records in a list of
 * chunks.
 *
 * <pre>
 * receiver 4 bytes   local index in the target shard; -1 ends a chunk
 * sender   4 bytes   index in the swarm
 * time     4 bytes   nanoseconds from the start of the step
 * length   2 bytes   size of the datagram that follows
 * </pre>
 */
final class DatagramQueue {
    static final int SENDER_AT = 4;
    static final int TIME_AT = 8;
    static final int LENGTH_AT = 12;
    static final int HEADER_BYTES = 14;
    static final int END = -1;

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle SHORTS =
            MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.nativeOrder());

    private final ChunkPool pool;
    private int[] chunks = new int[2];
    private int count;
    /** The chunk being written. */
    private int chunk;

    private int position = ChunkPool.CHUNK_BYTES;

    DatagramQueue(ChunkPool pool) {
        this.pool = pool;
    }

    /** Restores a queue from a checkpoint. */
    DatagramQueue(ChunkPool pool, ChunkPool.LocalCache cache, ShardSnapshot.QueueContents mail) {
        this(pool);
        chunks = new int[mail.chunks().size()];
        for (byte[] content : mail.chunks()) {
            chunk = cache.acquire();
            System.arraycopy(content, 0, pool.slab(chunk), ChunkPool.offset(chunk), content.length);
            chunks[count++] = chunk;
        }
        position = mail.position();
    }

    /** Copies the contents for a checkpoint. The queue must not be empty. */
    ShardSnapshot.QueueContents contents(int slot, int target) {
        end();
        List<byte[]> contents = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int begin = ChunkPool.offset(chunks[i]);
            contents.add(Arrays.copyOfRange(pool.slab(chunks[i]), begin, begin + ChunkPool.CHUNK_BYTES));
        }
        return new ShardSnapshot.QueueContents(slot, target, contents, position);
    }

    void append(
            ChunkPool.LocalCache cache, int receiver, int sender, int timeNanos, byte[] bytes, int offset, int length) {
        if (position + HEADER_BYTES + length > ChunkPool.CHUNK_BYTES) {
            grow(cache);
        }

        byte[] slab = pool.slab(chunk);
        int at = ChunkPool.offset(chunk) + position;
        INTS.set(slab, at, receiver);
        INTS.set(slab, at + SENDER_AT, sender);
        INTS.set(slab, at + TIME_AT, timeNanos);
        SHORTS.set(slab, at + LENGTH_AT, (short) length);
        System.arraycopy(bytes, offset, slab, at + HEADER_BYTES, length);
        position += HEADER_BYTES + length;
    }

    private void grow(ChunkPool.LocalCache cache) {
        end();
        if (count == chunks.length) {
            chunks = Arrays.copyOf(chunks, 2 * count);
        }
        chunk = cache.acquire();
        chunks[count++] = chunk;
        position = 0;
    }

    /** Writes an end marker to the last chunk, which readers need once another chunk follows it. */
    private void end() {
        if (position + SENDER_AT <= ChunkPool.CHUNK_BYTES) {

            INTS.set(pool.slab(chunk), ChunkPool.offset(chunk) + position, END);
        }
    }

    boolean isEmpty() {
        return count == 0;
    }

    int chunks() {
        return count;
    }

    /** Returns how many bytes of a chunk may hold records. */
    int bytes(int index) {
        return index == count - 1 ? position : ChunkPool.CHUNK_BYTES;
    }

    int chunk(int index) {
        return chunks[index];
    }

    /** Empties the queue. The reader now owns its chunks. */
    void clear() {
        count = 0;
        position = ChunkPool.CHUNK_BYTES;
    }

    static int i32(byte[] slab, int at) {
        return (int) INTS.get(slab, at);
    }

    static long i64(byte[] bytes, int at) {
        return (long) LONGS.get(bytes, at);
    }

    static int u16(byte[] slab, int at) {
        return (short) SHORTS.get(slab, at) & 0xFFFF;
    }
}
