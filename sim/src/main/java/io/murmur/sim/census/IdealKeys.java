package io.murmur.sim.census;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An ideal scheme with the sizes of BLS. A key is the number of its place, a signature is a keyed hash whose secret no
 * simulated agent knows, and signatures add up as 64-bit numbers.
 */
record IdealKeys(long secret) implements BallotKeys {
    /** Returns a number, padded with zeros. */
    static Bytes encode(long number, int length) {
        return Bytes.of(ByteBuffer.allocate(length).putLong(number).array());
    }

    static long decode(Bytes bytes) {
        long number = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            number = number << Byte.SIZE | bytes.at(i);
        }
        return number;
    }

    long signature(long key, Hash subject) {
        return SplitMix64.mix(secret, key, subject.prefix());
    }

    @Override
    public Bytes publicKey(int place) {
        return encode(place, KEY_BYTES);
    }

    @Override
    public Bytes sign(int place, Hash subject) {
        return encode(signature(place, subject), SUM_BYTES);
    }

    @Override
    public Bytes add(List<Bytes> signatures) {
        return encode(signatures.stream().mapToLong(IdealKeys::decode).sum(), SUM_BYTES);
    }

    @Override
    public boolean verify(List<Bytes> keys, Hash subject, Bytes sum) {
        return verify(keys.stream().mapToInt(key -> (int) decode(key)).toArray(), subject, sum);
    }

    @Override
    public boolean verify(int[] places, Hash subject, Bytes sum) {
        return sum.equals(encode(
                IntStream.of(places)
                        .mapToLong(place -> signature(place, subject))
                        .sum(),
                SUM_BYTES));
    }
}
