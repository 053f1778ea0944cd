package io.murmur.sim.engine;

import static io.murmur.protocol.wire.DatagramLayout.FLAGS_AT;
import static io.murmur.protocol.wire.DatagramLayout.HEADER_BYTES;
import static io.murmur.protocol.wire.DatagramLayout.SENDER_AT;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * The layout of a datagram in flight.
 *
 * <pre>
 * order     8 bytes   nanoseconds from the start of the step, and the sender's index in the swarm
 * receiver  4 bytes   local index in the target shard; -1 ends a chunk
 * sequence  2 bytes   how many datagrams the sender had sent, which breaks ties
 * length    2 bytes   of the whole datagram
 * header    4 bytes   a handle of {@link SharedHeaders}
 * datagram            without the shared part of its header
 * </pre>
 */
final class DatagramRecord {
    static final int BYTES_MIN = 30;
    static final int END = -1;

    private static final int RECEIVER_AT = 8;
    private static final int SEQUENCE_AT = 12;
    private static final int LENGTH_AT = 14;
    private static final int HEADER_AT = 16;
    private static final int DATAGRAM_AT = 20;
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle CHARS = MethodHandles.byteArrayViewVarHandle(char[].class, ByteOrder.LITTLE_ENDIAN);

    private DatagramRecord() {}

    /** Returns the size of the record of a datagram. A Byzantine agent's datagram may be shorter than a header. */
    static int size(int length) {
        return BYTES_MIN + Math.max(0, length - HEADER_BYTES);
    }

    static void writeRoute(byte[] slab, int at, int receiver, int timeNanos, int sender, int sequence) {
        LONGS.set(slab, at, (long) timeNanos << Integer.SIZE | sender);
        INTS.set(slab, at + RECEIVER_AT, receiver);
        CHARS.set(slab, at + SEQUENCE_AT, (char) sequence);
    }

    /** Writes a datagram, whose array must have room for a header. */
    static void writeDatagram(byte[] slab, int at, int header, byte[] bytes, int offset, int length) {
        CHARS.set(slab, at + LENGTH_AT, (char) length);
        INTS.set(slab, at + HEADER_AT, header);
        copyStart(bytes, offset, slab, at + DATAGRAM_AT);
        System.arraycopy(bytes, offset + HEADER_BYTES, slab, at + BYTES_MIN, size(length) - BYTES_MIN);
    }

    /** Restores a datagram at the start of an array, and returns its length. */
    static int readDatagram(ChunkPool pool, byte[] slab, int at, byte[] into) {
        int length = length(slab, at);
        copyStart(slab, at + DATAGRAM_AT, into, 0);
        SharedHeaders.copy(pool, (int) INTS.get(slab, at + HEADER_AT), into);
        System.arraycopy(slab, at + BYTES_MIN, into, HEADER_BYTES, size(length) - BYTES_MIN);
        return length;
    }

    /** Copies the version, the flags and the sender. */
    private static void copyStart(byte[] from, int fromAt, byte[] to, int toAt) {
        to[toAt] = from[fromAt];
        to[toAt + FLAGS_AT] = from[fromAt + FLAGS_AT];
        LONGS.set(to, toAt + SENDER_AT, (long) LONGS.get(from, fromAt + SENDER_AT));
    }

    static void writeEnd(byte[] slab, int at) {
        INTS.set(slab, at + RECEIVER_AT, END);
    }

    /** Returns a number that sorts by time, then by sender. */
    static long order(byte[] slab, int at) {
        return (long) LONGS.get(slab, at);
    }

    static int time(byte[] slab, int at) {
        return (int) (order(slab, at) >>> Integer.SIZE);
    }

    static int sender(byte[] slab, int at) {
        return (int) order(slab, at);
    }

    static int receiver(byte[] slab, int at) {
        return (int) INTS.get(slab, at + RECEIVER_AT);
    }

    /** Returns the sequence number modulo 2^16. */
    static int sequence(byte[] slab, int at) {
        return (char) CHARS.get(slab, at + SEQUENCE_AT);
    }

    static int length(byte[] slab, int at) {
        return (char) CHARS.get(slab, at + LENGTH_AT);
    }
}
