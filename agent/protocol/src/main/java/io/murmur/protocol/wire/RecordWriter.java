package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import java.util.Arrays;
import java.util.BitSet;

/** Writes big-endian fields to a growing buffer. {@link RecordReader} reads them. */
public final class RecordWriter {
    private byte[] bytes = new byte[256];
    private int length;

    private RecordWriter number(long value, int size) {
        ensureCapacity(size);
        for (int i = size - 1; i >= 0; i--) {
            bytes[length++] = (byte) (value >>> (8 * i));
        }
        return this;
    }

    private void ensureCapacity(int size) {
        if (bytes.length - length < size) {
            bytes = Arrays.copyOf(bytes, 2 * bytes.length + size);
        }
    }

    public RecordWriter u8(int value) {
        return number(value, 1);
    }

    public RecordWriter u16(int value) {
        return number(value, 2);
    }

    public RecordWriter u32(int value) {
        return number(value, 4);
    }

    public RecordWriter u64(long value) {
        return number(value, 8);
    }

    public RecordWriter hash(Hash hash) {
        ensureCapacity(Hash.BYTES);
        hash.write(bytes, length);
        length += Hash.BYTES;
        return this;
    }

    public RecordWriter address(Address address) {
        return u64(address.high()).u64(address.low()).u16(address.port());
    }

    public RecordWriter bytes(Bytes more) {
        ensureCapacity(more.length());
        more.copyTo(bytes, length);
        length += more.length();
        return this;
    }

    /** Writes up to 65,535 bytes, prefixed with their length. */
    public RecordWriter sized(Bytes more) {
        return u16(more.length()).bytes(more);
    }

    /** Writes a length-prefixed UTF-8 string. */
    public RecordWriter text(String text) {
        return sized(Bytes.utf8(text));
    }

    /** Writes a length-prefixed bit set, without trailing zero bytes. */
    public RecordWriter set(BitSet bits) {
        return sized(Bytes.of(bits.toByteArray()));
    }

    /** Returns the number of bytes written. */
    public int length() {
        return length;
    }

    public byte[] toArray() {
        return Arrays.copyOf(bytes, length);
    }

    public Bytes toBytes() {
        return Bytes.of(toArray());
    }

    /** Returns the hash of what has been written. */
    public Hash digest(Domain domain, Hasher hasher) {
        return hasher.hash(domain, toArray(), 0, length());
    }
}
