package io.murmur.ledger.format;

import io.murmur.protocol.wire.Bytes;
import java.util.Arrays;

/** A growable buffer of zigzag varints and length-prefixed bytes. */
final class FormatOutput {
    private byte[] array = new byte[256];
    private int size;

    void number(long number) {
        reserve(10);
        long rest = (number << 1) ^ (number >> 63);
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            array[size++] = (byte) (rest | 0x80);
        }
        array[size++] = (byte) rest;
    }

    void bytes(Bytes bytes) {
        number(bytes.length());
        reserve(bytes.length());
        bytes.copyTo(array, size);
        size += bytes.length();
    }

    void text(String text) {
        bytes(Bytes.utf8(text));
    }

    byte[] toArray() {
        return Arrays.copyOf(array, size);
    }

    private void reserve(int bytes) {
        if (size + bytes > array.length) {
            array = Arrays.copyOf(array, 2 * (size + bytes));
        }
    }
}
