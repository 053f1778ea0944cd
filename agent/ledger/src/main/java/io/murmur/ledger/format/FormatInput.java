package io.murmur.ledger.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.protocol.wire.Bytes;
import java.util.Objects;

/** Reads what {@link FormatOutput} wrote. */
final class FormatInput {
    private final byte[] array;
    private int at;

    FormatInput(byte[] array) {
        this.array = array;
    }

    long number() {
        long bits = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = array[at++];
            bits |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return (bits >>> 1) ^ -(bits & 1);
            }
        }
        throw new IllegalArgumentException("a number does not end");
    }

    /** Reads a length and checks it against the remaining bytes, so that a corrupt one allocates nothing. */
    int length() {
        long length = number();
        return (int) Objects.checkIndex(length, array.length - at + 1L);
    }

    Bytes bytes() {
        int length = length();
        at += length;
        return length == 0 ? Bytes.NONE : Bytes.copyOf(array, at - length, length);
    }

    String text() {
        int length = length();
        at += length;
        return length == 0 ? "" : new String(array, at - length, length, UTF_8);
    }

    void requireEnd() {
        if (at != array.length) {
            throw new IllegalArgumentException("bytes follow the value");
        }
    }
}
