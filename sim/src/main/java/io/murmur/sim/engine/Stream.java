package io.murmur.sim.engine;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The datagrams from one shard to another that are due in the same step, in the order in which they were sent: a
 * chain of chunks of records.
 *
 * <pre>
 * receiver 4 bytes   its place in the target shard; -1 ends a chunk
 * sender   4 bytes   its index in the swarm
 * time     4 bytes   nanoseconds since the step began
 * length   2 bytes   of the datagram that follows
 * </pre>
 */
final class Stream {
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
    /** The last of the chunks. */
    private int chunk;

    private int position = ChunkPool.CHUNK_BYTES;

    Stream(ChunkPool pool) {
        this.pool = pool;
    }

    /** Makes a stream with the content of another one. */
    Stream(ChunkPool pool, ChunkPool.Shelf shelf, ShardImage.Mail mail) {
        this(pool);
        chunks = new int[mail.chunks().size()];
        for (byte[] content : mail.chunks()) {
            chunk = shelf.take();
            System.arraycopy(content, 0, pool.slab(chunk), ChunkPool.begin(chunk), content.length);
            chunks[count++] = chunk;
        }
        position = mail.position();
    }

    /** Returns the content of this stream, which is not empty. */
    ShardImage.Mail mail(int slot, int target) {
        end();
        List<byte[]> contents = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int begin = ChunkPool.begin(chunks[i]);
            contents.add(Arrays.copyOfRange(pool.slab(chunks[i]), begin, begin + ChunkPool.CHUNK_BYTES));
        }
        return new ShardImage.Mail(slot, target, contents, position);
    }

    void append(ChunkPool.Shelf shelf, int receiver, int sender, int timeNanos, byte[] bytes, int offset, int length) {
        if (position + HEADER_BYTES + length > ChunkPool.CHUNK_BYTES) {
            grow(shelf);
        }

        byte[] slab = pool.slab(chunk);
        int at = ChunkPool.begin(chunk) + position;
        INTS.set(slab, at, receiver);
        INTS.set(slab, at + SENDER_AT, sender);
        INTS.set(slab, at + TIME_AT, timeNanos);
        SHORTS.set(slab, at + LENGTH_AT, (short) length);
        System.arraycopy(bytes, offset, slab, at + HEADER_BYTES, length);
        position += HEADER_BYTES + length;
    }

    private void grow(ChunkPool.Shelf shelf) {
        end();
        if (count == chunks.length) {
            chunks = Arrays.copyOf(chunks, 2 * count);
        }
        chunk = shelf.take();
        chunks[count++] = chunk;
        position = 0;
    }

    /** Marks the end of the last chunk, for the time when another one follows it. */
    private void end() {
        if (position + SENDER_AT <= ChunkPool.CHUNK_BYTES) {

            INTS.set(pool.slab(chunk), ChunkPool.begin(chunk) + position, END);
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

    /** Empties the stream. Its chunks belong to the readers from now on. */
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
