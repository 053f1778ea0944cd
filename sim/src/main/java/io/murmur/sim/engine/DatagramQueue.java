package io.murmur.sim.engine;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The datagrams that one thread has sent, and that are due in the same step. Their records are written one after
 * another, and never moved. Only a <em>ticket</em> is filed under the receiver's shard, so the scattered writes are
 * small, and the receiver can load many records at once.
 *
 * <pre>
 * record   order 8 bytes: time in the step, sender   sequence 4 bytes   the datagram
 * ticket   receiver's local index 20 bits   length of the datagram 11 bits   address of the record 32 bits
 * </pre>
 */
final class DatagramQueue {
    static final int HEADER_BYTES = 12;

    private static final int SEQUENCE_AT = 8;
    private static final int LENGTH_BITS = 11;
    private static final int CHUNK_UNITS = ChunkPool.units(ChunkPool.CHUNK_BYTES);
    private static final long[] NO_TICKETS = {};
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final ChunkPool pool;
    private final long[][] tickets;
    private final int[] counts;
    private int[] chunks = new int[2];
    private int chunkCount;
    private int address;
    private int unitsLeft;

    DatagramQueue(ChunkPool pool, int shards) {
        this.pool = pool;
        this.tickets = new long[shards][];
        this.counts = new int[shards];
        Arrays.fill(tickets, NO_TICKETS);
    }

    /**
     * Appends a datagram for an agent of shard {@code target}.
     *
     * @param sequence how many datagrams the sender has sent before
     */
    void append(int target, int receiver, long order, int sequence, byte[] bytes, int offset, int length) {
        int units = ChunkPool.units(HEADER_BYTES + length);
        if (units > unitsLeft) {
            addChunk();
        }
        byte[] slab = pool.slab(address);
        int at = ChunkPool.offset(address);
        LONGS.set(slab, at, order);
        INTS.set(slab, at + SEQUENCE_AT, sequence);
        System.arraycopy(bytes, offset, slab, at + HEADER_BYTES, length);
        int count = counts[target]++;
        if (count == tickets[target].length) {
            tickets[target] = Arrays.copyOf(tickets[target], Math.max(8, 2 * count));
        }
        tickets[target][count] =
                (long) (receiver << LENGTH_BITS | length) << Integer.SIZE | Integer.toUnsignedLong(address);
        address += units;
        unitsLeft -= units;
    }

    private void addChunk() {
        if (chunkCount == chunks.length) {
            chunks = Arrays.copyOf(chunks, 2 * chunkCount);
        }
        address = pool.acquire();
        unitsLeft = CHUNK_UNITS;
        chunks[chunkCount++] = address;
    }

    /** Returns the number of datagrams for a shard. */
    int count(int target) {
        return counts[target];
    }

    /** Returns an array that starts with a shard's tickets. */
    long[] tickets(int target) {
        return tickets[target];
    }

    /** Returns the memory that is reserved for tickets. */
    long ticketBytes() {
        return Long.BYTES
                * Arrays.stream(tickets).mapToLong(each -> each.length).sum();
    }

    /** Empties the queue, and releases its chunks. */
    void clear() {
        pool.release(chunks, chunkCount);
        chunkCount = 0;
        unitsLeft = 0;
        Arrays.fill(counts, 0);
    }

    static int receiver(long ticket) {
        return (int) (ticket >>> (Integer.SIZE + LENGTH_BITS));
    }

    static int length(long ticket) {
        return (int) (ticket >>> Integer.SIZE) & ((1 << LENGTH_BITS) - 1);
    }

    static int address(long ticket) {
        return (int) ticket;
    }

    /** Returns a number that sorts by time, then by sender. */
    static long order(int timeNanos, int sender) {
        return (long) timeNanos << Integer.SIZE | sender;
    }

    static int time(long order) {
        return (int) (order >>> Integer.SIZE);
    }

    static int sender(long order) {
        return (int) order;
    }

    static int sequence(byte[] slab, int recordAt) {
        return (int) INTS.get(slab, recordAt + SEQUENCE_AT);
    }

    static long i64(byte[] bytes, int at) {
        return (long) LONGS.get(bytes, at);
    }
}
