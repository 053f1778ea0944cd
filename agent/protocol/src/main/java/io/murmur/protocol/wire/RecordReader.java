package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link RecordWriter} wrote. Errors are sticky rather than thrown: after one, every field reads as 0 or
 * empty. The caller checks {@link #isComplete} at the end.
 */
public final class RecordReader {
    private final byte[] bytes;
    private final int end;
    private int position;
    private boolean failed;

    public RecordReader(Bytes bytes) {
        this(bytes.toArray(), 0, bytes.length());
    }

    /** Reads a range of an array in place. It must not change meanwhile. */
    public RecordReader(byte[] bytes, int offset, int length) {
        this.bytes = bytes;
        this.position = offset;
        this.end = offset + length;
    }

    /** Reads a record whose first byte must be {@code format}. */
    public static RecordReader ofFormat(int format, Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == format);
        return from;
    }

    /** Returns whether every field was present and valid, and no bytes remain. */
    public boolean isComplete() {
        return !failed && position == end;
    }

    /** Returns what was read if the record {@link #isComplete}, and otherwise null. */
    public <T> @Nullable T ifComplete(@Nullable T read) {
        return isComplete() ? read : null;
    }

    public int remaining() {
        return end - position;
    }

    /** Records an error unless the condition is true. */
    public void check(boolean condition) {
        failed |= !condition;
    }

    /** Returns the result of a look-up. If it is null, records an error and returns the fallback. */
    public <T> T known(@Nullable T found, T fallback) {
        check(found != null);
        return found == null ? fallback : found;
    }

    private boolean has(int size) {
        check(size >= 0 && end - position >= size);
        return !failed;
    }

    /** Skips a field, and returns its offset. */
    private int next(int size) {
        position += size;
        return position - size;
    }

    public int u8() {
        return has(1) ? bytes[next(1)] & 0xFF : 0;
    }

    public int u16() {
        return has(2) ? DatagramLayout.u16(bytes, next(2)) : 0;
    }

    public int u32() {
        return has(4) ? DatagramLayout.i32(bytes, next(4)) : 0;
    }

    public long u64() {
        return has(8) ? DatagramLayout.u64(bytes, next(8)) : 0;
    }

    public Hash hash() {
        return has(Hash.BYTES) ? Hash.read(bytes, next(Hash.BYTES)) : Hash.ZERO;
    }

    public Address address() {
        return new Address(u64(), u64(), u16());
    }

    /** Reads {@code length} bytes. */
    public Bytes bytes(int length) {
        return has(length) ? Bytes.copyOf(bytes, next(length), length) : Bytes.NONE;
    }

    /** Reads length-prefixed bytes. More than {@code lengthMax} is an error. */
    public Bytes sized(int lengthMax) {
        int length = u16();
        check(length <= lengthMax);
        return failed ? Bytes.NONE : bytes(length);
    }

    /** Reads a length-prefixed string. More than {@code bytesMax} bytes, or invalid UTF-8, is an error. */
    public String text(int bytesMax) {
        byte[] utf8 = sized(bytesMax).toArray();
        String text = new String(utf8, StandardCharsets.UTF_8);
        check(text.indexOf('\uFFFD') < 0);
        return text;
    }

    /** Reads a length-prefixed bit set of up to {@code size} bits. A trailing zero byte is an error. */
    public BitSet set(int size) {
        byte[] bits = sized((size + 7) / 8).toArray();
        check(bits.length == 0 || bits[bits.length - 1] != 0);
        return BitSet.valueOf(bits);
    }

    /** Reads {@code size} items, stopping at the first error. */
    public <T> List<T> list(int size, Function<RecordReader, T> item) {
        List<T> items = new ArrayList<>();
        for (int i = 0; i < size && !failed; i++) {
            items.add(item.apply(this));
        }
        return List.copyOf(items);
    }
}
