package io.murmur.protocol.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** The wire format's constants: header offsets, message kinds and lengths in bytes. */
public final class DatagramLayout {
    /** The protocol version, which is the first byte of every datagram. */
    public static final int VERSION = 1;

    /** Flag: the datagram carries updates (entries or claims). */
    public static final int UPDATES = 1;

    /** Flag: the root and the messages cover only swarm-scoped entries. */
    static final int SWARM = 2;

    public static final int FLAGS_AT = 1;
    public static final int SENDER_AT = 2;
    public static final int GROUP_AT = 10;
    public static final int ROSTER_AT = 18;
    static final int WATERMARK_AT = 26;
    public static final int ROOT_AT = 34;
    /** The length of the header in bytes. */
    public static final int HEADER_BYTES = 66;

    /** The size of a datagram that every host can send: the lowest MTU without the envelope. */
    public static final int DATAGRAM_BYTES = 1_151;

    /** The room for messages in such a datagram. */
    public static final int MESSAGES_BYTES = DATAGRAM_BYTES - HEADER_BYTES;

    /** The longest body of an extension that fits into such a datagram. */
    public static final int EXTENSION_BODY_BYTES = MESSAGES_BYTES - 3;

    public static final int DIGEST = 1;
    public static final int SAME = 2;
    public static final int DIFFERS = 3;
    static final int PUSH = 4;
    public static final int OFFER = 5;
    static final int WANT = 6;
    static final int FRAGMENT = 7;
    public static final int NODES = 8;
    static final int LEAVES = 9;
    static final int FETCH = 10;
    static final int CHUNK = 11;
    static final int RUN = 12;
    static final int JOIN = 16;
    public static final int UPDATE = 17;
    static final int ROSTERS = 18;
    public static final int PING = 19;
    public static final int ACK = 20;
    static final int NACK = 21;
    static final int PING_REQUEST = 22;
    public static final int KNOWN = 23;
    public static final int EXTENSION = 32;

    /** Added to the kind of a push or first fragment that is followed by a {@link CreationContext}. */
    static final int TRACED = 64;

    /** The maximum trie depth of a comparison. At this depth, leaves are listed. */
    public static final int DEPTH_MAX = 56;
    /** The maximum length of a fragmented entry or large value, in bytes: 64 MiB. */
    public static final int TOTAL_MAX = 1 << 26;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle SHORTS = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);

    /** A Ping and an Ack with this sequence have no root, which is costly to compute under writes. */
    public static final int WITHOUT_ROOT = 0;

    private DatagramLayout() {}

    /** Returns whether a kind of message is a request that its sender gives up or repeats after a short time. */
    public static boolean expires(int kind) {
        return kind == PING || kind == PING_REQUEST || kind == DIGEST || kind == ROSTERS || kind == JOIN;
    }

    /**
     * Returns whether a well-formed datagram carries entries or claims. Reads only the header, so a transport can use
     * it.
     */
    public static boolean carriesUpdates(byte[] bytes, int offset) {
        return (bytes[offset + FLAGS_AT] & UPDATES) != 0;
    }

    /** Returns the sender that a datagram's header names. */
    public static long sender(byte[] bytes, int offset) {
        return u64(bytes, offset + SENDER_AT);
    }

    /** Returns the first byte of a well-formed datagram's first message if that is an Extension, and otherwise 0. */
    public static int extensionFamily(byte[] bytes, int offset, int length) {
        int at = HEADER_BYTES + 1 + Short.BYTES;
        return length > at && bytes[offset + HEADER_BYTES] == EXTENSION ? bytes[offset + at] & 0xFF : 0;
    }

    /** Returns whether a message of this kind requires the sender's root in the header. */
    static boolean needsRoot(int kind) {
        return switch (kind) {
            case DIGEST, SAME, DIFFERS, NODES, LEAVES, PING, ACK -> true;
            default -> false;
        };
    }

    /** Returns whether a message of this kind carries entries or claims, and so requires {@link #UPDATES}. */
    static boolean isUpdate(int kind) {
        return switch (kind & ~TRACED) {
            case PUSH, RUN, FRAGMENT, CHUNK, JOIN, UPDATE, KNOWN -> true;
            default -> false;
        };
    }

    /** Returns the length of a message's fields if it is fixed and every value is valid, and otherwise 0. */
    static int plainBytes(int kind) {
        return switch (kind) {
            case DIGEST, SAME, DIFFERS, ACK, NACK -> Integer.BYTES;
            case PING -> Integer.BYTES + Long.BYTES;
            case OFFER -> 3 * Long.BYTES;
            default -> 0;
        };
    }

    /** Reads a big-endian number. */
    public static long u64(byte[] bytes, int at) {
        return (long) LONGS.get(bytes, at);
    }

    static void u64(byte[] bytes, int at, long value) {
        LONGS.set(bytes, at, value);
    }

    /** Reads a big-endian number. */
    public static int i32(byte[] bytes, int at) {
        return (int) INTS.get(bytes, at);
    }

    static void i32(byte[] bytes, int at, int value) {
        INTS.set(bytes, at, value);
    }

    static int u16(byte[] bytes, int at) {
        return (short) SHORTS.get(bytes, at) & 0xFFFF;
    }

    static void u16(byte[] bytes, int at, int value) {
        SHORTS.set(bytes, at, (short) value);
    }
}
