package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a datagram in sequence, and records the first error. The caller must call {@link #need} before
 * reading a fixed-size field.
 */
final class Cursor {
    private byte[] bytes = new byte[0];
    private int position;
    private int end;
    private @Nullable Malformed error;

    /** Resets the cursor to a byte range. */
    void reset(byte[] from, int at, int until) {
        bytes = from;
        position = at;
        end = until;
        error = null;
    }

    /** Returns the first error, or null. */
    @Nullable
    Malformed error() {
        return error;
    }

    /** Records an error, unless there is one already. */
    void reject(Malformed reason) {
        if (error == null) {
            error = reason;
        }
    }

    byte[] bytes() {
        return bytes;
    }

    int position() {
        return position;
    }

    /** Returns the number of bytes remaining. */
    int left() {
        return end - position;
    }

    /** Returns whether {@code count} bytes remain. If not, records an error. */
    boolean need(int count) {
        if (end - position < count) {
            reject(Malformed.TRUNCATED);
            return false;
        }
        return true;
    }

    int u8() {
        return bytes[position++] & 0xFF;
    }

    int u16() {
        int value = DatagramLayout.u16(bytes, position);
        position += 2;
        return value;
    }

    int i32() {
        int value = DatagramLayout.i32(bytes, position);
        position += 4;
        return value;
    }

    long u64() {
        long value = DatagramLayout.u64(bytes, position);
        position += 8;
        return value;
    }

    Hash hash() {
        Hash hash = Hash.read(bytes, position);
        position += Hash.BYTES;
        return hash;
    }

    Address address() {
        return new Address(u64(), u64(), u16());
    }

    /** Skips {@code count} bytes, and returns their offset. */
    int skip(int count) {
        int start = position;
        position += count;
        return start;
    }

    /** Reads a copy of the next bytes. */
    Bytes copy(int count) {
        return Bytes.copyOf(bytes, skip(count), count);
    }

    /**
     * Reads a length-prefixed string. Returns null if it is truncated, exceeds {@code bytesMax}, or is invalid UTF-8.
     */
    @Nullable
    String text(int bytesMax) {
        if (!need(1)) {
            return null;
        }
        int length = u8();
        if (length > bytesMax) {
            reject(Malformed.RANGE);
            return null;
        }
        if (!need(length)) {
            return null;
        }
        String text = length == 0 ? "" : Utf8.decode(bytes, position, length);
        if (text == null) {
            reject(Malformed.TEXT);
            return null;
        }
        position += length;
        return text;
    }
}
