package io.murmur.crdt.counter;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.math.BigInteger;
import java.nio.ByteBuffer;

/**
 * Some additions to a counter. The sum is stored in 128 bits, which 2<sup>63</sup> additions cannot overflow.
 *
 * @param additions how many there are; never negative
 */
public record Total(long additions, BigInteger sum) {
    static final Total ZERO = new Total(0, BigInteger.ZERO);

    Total plus(long amount) {
        return plus(new Total(1, BigInteger.valueOf(amount)));
    }

    Total plus(Total other) {
        long both = additions + other.additions;
        return new Total(both < 0 ? Long.MAX_VALUE : both, sum.add(other.sum));
    }

    RecordWriter write(RecordWriter to) {
        return to.u64(additions).u64(sum.shiftRight(Long.SIZE).longValue()).u64(sum.longValue());
    }

    static Total read(RecordReader from) {
        long additions = from.u64();
        from.check(additions > 0);
        byte[] sum = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(from.u64())
                .putLong(from.u64())
                .array();
        return new Total(additions, new BigInteger(sum));
    }
}
