package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;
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
    private int position;
    private boolean failed;

    public RecordReader(Bytes bytes) {
        this.bytes = bytes.toArray();
    }

    /** Returns whether every field was present and valid, and no bytes remain. */
    public boolean isComplete() {
        return !failed && position == bytes.length;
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
        check(size >= 0 && bytes.length - position >= size);
        return !failed;
    }

    private long number(int size) {
        if (!has(size)) {
            return 0;
        }
        long value = 0;
        for (int i = 0; i < size; i++) {
            value = (value << 8) | (bytes[position++] & 0xFF);
        }
        return value;
    }

    public int u8() {
        return (int) number(1);
    }

    public int u16() {
        return (int) number(2);
    }

    public int u32() {
        return (int) number(4);
    }

    public long u64() {
        return number(8);
    }

    public Hash hash() {
        if (!has(Hash.BYTES)) {
            return Hash.ZERO;
        }
        position += Hash.BYTES;
        return Hash.read(bytes, position - Hash.BYTES);
    }

    /** Reads {@code length} bytes. */
    public Bytes bytes(int length) {
        if (!has(length)) {
            return Bytes.NONE;
        }
        position += length;
        return Bytes.copyOf(bytes, position - length, length);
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
