package io.murmur.protocol.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** An immutable array of bytes. */
public final class Bytes {
    /** The empty array. */
    public static final Bytes NONE = new Bytes(new byte[0]);

    private final byte[] bytes;

    private Bytes(byte[] bytes) {
        this.bytes = bytes;
    }

    public static Bytes copyOf(byte[] from, int offset, int length) {
        return new Bytes(Arrays.copyOfRange(from, offset, offset + length));
    }

    /** Wraps the array without copying it. The caller must not use it afterwards. */
    public static Bytes of(byte[] bytes) {
        return new Bytes(bytes);
    }

    public static Bytes utf8(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the first byte, 0..255, or 0 if there is none. */
    public int first() {
        return bytes.length == 0 ? 0 : bytes[0] & 0xFF;
    }

    /** Returns one byte, 0..255. */
    public int at(int index) {
        return bytes[index] & 0xFF;
    }

    public int length() {
        return bytes.length;
    }

    /** Returns a copy of {@code length} bytes starting at {@code offset}. */
    public Bytes part(int offset, int length) {
        return copyOf(bytes, offset, length);
    }

    /** Returns a copy of the bytes. */
    public byte[] toArray() {
        return bytes.clone();
    }

    /** Decodes the bytes as UTF-8, replacing malformed input. */
    public String text() {
        return new String(toArray(), StandardCharsets.UTF_8);
    }

    public void copyTo(byte[] to, int offset) {
        System.arraycopy(bytes, 0, to, offset, bytes.length);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return "Bytes[" + bytes.length + "]";
    }
}
