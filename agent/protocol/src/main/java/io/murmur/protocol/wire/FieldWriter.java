package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import java.nio.charset.StandardCharsets;

/** Writes fields to a buffer in sequence, without bounds checks of its own. The counterpart of {@link Cursor}. */
abstract class FieldWriter {
    private static final byte[] EMPTY = {};

    byte[] bytes = EMPTY;
    int position;

    final void u8(int value) {
        bytes[position++] = (byte) value;
    }

    final void u16(int value) {
        DatagramLayout.u16(bytes, position, value);
        position += 2;
    }

    final void i32(int value) {
        DatagramLayout.i32(bytes, position, value);
        position += 4;
    }

    final void u64(long value) {
        DatagramLayout.u64(bytes, position, value);
        position += 8;
    }

    final void address(Address address) {
        u64(address.high());
        u64(address.low());
        u16(address.port());
    }

    final void hash(Hash hash) {
        hash.write(bytes, position);
        position += Hash.BYTES;
    }

    static byte[] utf8(String text) {
        return text.isEmpty() ? EMPTY : text.getBytes(StandardCharsets.UTF_8);
    }

    /** Writes a string of at most 255 bytes, prefixed with a one-byte length. */
    final void text(byte[] text) {
        u8(text.length);
        System.arraycopy(text, 0, bytes, position, text.length);
        position += text.length;
    }

    /** Writes bytes, prefixed with a two-byte length. */
    final void sized(Bytes content) {
        u16(content.length());
        content.copyTo(bytes, position);
        position += content.length();
    }
}
