package io.murmur.protocol.state;

import java.util.Arrays;
import java.util.List;

/**
 * Codec for keys that only a fixed set of agents may write. The key itself lists them, so all agents enforce the same
 * rule.
 *
 * <pre>
 * 0  marker       2 bytes   0, 2
 * 2  count        1 byte    2 to 16
 * 3  identities  16 bytes each, in strictly ascending order
 *    name         at least 1 byte
 * </pre>
 * The encoding is canonical. Any other bytes after the marker form an ordinary key, which any agent may write.
 */
final class SharedKey {
    /** The maximum number of writers. Their identities fill half of the longest key. */
    static final int WRITERS_MAX = 16;

    private static final int COUNT_AT = 2;
    private static final int LIST_AT = 3;

    private SharedKey() {}

    /** Encodes a key. Requires 2 to {@value #WRITERS_MAX} writers, in ascending order. */
    static byte[] of(List<Writer> writers, byte[] name) {
        byte[] key = new byte[LIST_AT + writers.size() * Writer.BYTES + name.length];
        key[1] = 2;
        key[COUNT_AT] = (byte) writers.size();
        int at = LIST_AT;
        for (Writer writer : writers) {
            writer.write(key, at);
            at += Writer.BYTES;
        }
        System.arraycopy(name, 0, key, at, name.length);
        return key;
    }

    static boolean isShared(byte[] bytes, int offset, int length) {
        if (length <= LIST_AT || bytes[offset] != 0 || bytes[offset + 1] != 2) {
            return false;
        }
        int count = count(bytes, offset);
        return count >= 2
                && count <= WRITERS_MAX
                && length > LIST_AT + count * Writer.BYTES
                && isAscending(bytes, offset + LIST_AT, count);
    }

    private static boolean isAscending(byte[] bytes, int first, int count) {
        for (int at = first + Writer.BYTES; at < first + count * Writer.BYTES; at += Writer.BYTES) {
            if (Arrays.compareUnsigned(bytes, at - Writer.BYTES, at, bytes, at, at + Writer.BYTES) >= 0) {
                return false;
            }
        }
        return true;
    }

    private static int count(byte[] bytes, int offset) {
        return bytes[offset + COUNT_AT] & 0xff;
    }

    /** Returns whether a shared key lists an agent with this id. */
    static boolean lists(byte[] bytes, int offset, long id) {
        int end = offset + LIST_AT + count(bytes, offset) * Writer.BYTES;
        for (int at = offset + LIST_AT; at < end; at += Writer.BYTES) {
            if (EntryLayout.readLong(bytes, at) == id) {
                return true;
            }
        }
        return false;
    }

    /** Returns the agents that a shared key lists. */
    static List<Writer> writers(byte[] key) {
        Writer[] writers = new Writer[count(key, 0)];
        for (int i = 0; i < writers.length; i++) {
            writers[i] = Writer.read(key, LIST_AT + i * Writer.BYTES);
        }
        return List.of(writers);
    }

    /** Returns the name in a shared key. */
    static byte[] name(byte[] key) {
        return Arrays.copyOfRange(key, LIST_AT + count(key, 0) * Writer.BYTES, key.length);
    }
}
