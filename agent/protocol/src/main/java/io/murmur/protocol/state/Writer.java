package io.murmur.protocol.state;

import io.murmur.protocol.merkle.Hash;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * An agent's identity in an owned key: the first 128 bits of the hash of its public key. An attacker can find a key
 * pair with the same 64-bit id, but not one with the same 128 bits.
 *
 * @param id the first half, which is the agent's id
 * @param rest the second half
 */
public record Writer(long id, long rest) implements Comparable<Writer> {
    /** The encoded length, in bytes. */
    public static final int BYTES = 16;

    /** Returns the identity for a public key hash. */
    public static Writer of(Hash identity) {
        return read(identity.toArray(), 0);
    }

    /**
     * Parses 32 hexadecimal digits of either case; the inverse of {@link #hex}.
     *
     * @throws IllegalArgumentException for any other input
     */
    public static Writer parse(String hex) {
        if (hex.length() != 2 * BYTES) {
            throw new IllegalArgumentException("an identity has 32 hexadecimal digits, not " + hex.length());
        }
        return read(HexFormat.of().parseHex(hex), 0);
    }

    static Writer read(byte[] from, int offset) {
        return new Writer(EntryLayout.readLong(from, offset), EntryLayout.readLong(from, offset + Long.BYTES));
    }

    void write(byte[] to, int offset) {
        ByteBuffer.wrap(to, offset, BYTES).putLong(id).putLong(rest);
    }

    /** Returns 32 lower-case hexadecimal digits, of which the first 16 are the agent's id. */
    public String hex() {
        return HexFormat.of().toHexDigits(id) + HexFormat.of().toHexDigits(rest);
    }

    /** Orders by the encoded bytes. */
    @Override
    public int compareTo(Writer other) {
        return id == other.id ? Long.compareUnsigned(rest, other.rest) : Long.compareUnsigned(id, other.id);
    }
}
