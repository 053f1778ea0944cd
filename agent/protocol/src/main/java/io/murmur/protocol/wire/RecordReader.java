package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link RecordWriter} wrote. A flaw does not stop the reading: what follows it reads as 0 or as empty, and
 * {@link #isWhole} tells in the end.
 */
public final class RecordReader {
    private final byte[] bytes;
    private int position;
    private boolean flawed;

    public RecordReader(Bytes bytes) {
        this.bytes = bytes.toArray();
    }

    /** Returns whether every field was there and sound, and nothing is left. */
    public boolean isWhole() {
        return !flawed && position == bytes.length;
    }

    /** Notes a flaw unless this holds. */
    public void check(boolean sound) {
        flawed |= !sound;
    }

    /** Returns a value that was looked up; another one, and a flaw, if it was not found. */
    public <T> T known(@Nullable T found, T otherwise) {
        check(found != null);
        return found == null ? otherwise : found;
    }

    private boolean has(int size) {
        check(size >= 0 && bytes.length - position >= size);
        return !flawed;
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

    /** Reads so many bytes. */
    public Bytes bytes(int length) {
        if (!has(length)) {
            return Bytes.NONE;
        }
        position += length;
        return Bytes.copyOf(bytes, position - length, length);
    }

    /** Reads bytes with their length before them. More than the most are a flaw. */
    public Bytes sized(int lengthMax) {
        int length = u16();
        check(length <= lengthMax);
        return flawed ? Bytes.NONE : bytes(length);
    }

    /** Reads a text with its length before it. More bytes than the most are a flaw, and so is what is no UTF-8. */
    public String text(int bytesMax) {
        byte[] utf8 = sized(bytesMax).toArray();
        String text = new String(utf8, StandardCharsets.UTF_8);
        check(text.indexOf('\uFFFD') < 0);
        return text;
    }

    /** Reads a set of numbers below {@code size}, one bit each. */
    public BitSet bits(int size) {
        BitSet bits = BitSet.valueOf(bytes((size + 7) / 8).toArray());
        check(bits.length() <= size);
        return bits;
    }

    /** Reads a set of numbers below {@code size} that has its length before it. Its last byte is never zero. */
    public BitSet set(int size) {
        byte[] bits = sized((size + 7) / 8).toArray();
        check(bits.length == 0 || bits[bits.length - 1] != 0);
        return BitSet.valueOf(bits);
    }

    /** Reads so many items, or none behind a flaw. */
    public <T> List<T> list(int size, Function<RecordReader, T> item) {
        List<T> items = new ArrayList<>();
        for (int i = 0; i < size && !flawed; i++) {
            items.add(item.apply(this));
        }
        return List.copyOf(items);
    }
}
