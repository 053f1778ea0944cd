package io.murmur.hierarchical.query.summary;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/** The exact count, sum and extremes of some numbers, in millionths. All are 0 if there are no numbers. */
public record Stats(int count, BigInteger sum, long min, long max) {
    public static final Stats NONE = new Stats(0, BigInteger.ZERO, 0, 0);

    public static Stats of(long value) {
        return new Stats(1, BigInteger.valueOf(value), value, value);
    }

    /** Returns whether the counts can be added. Only forged ones are too high. */
    boolean canAdd(Stats other) {
        return (long) count + other.count <= Integer.MAX_VALUE;
    }

    /** Adds the stats of other agents. If the count would overflow, returns the smaller of the two. */
    public Stats plus(Stats other) {
        if (count == 0 || other.count == 0) {
            return count == 0 ? other : this;
        }
        if (!canAdd(other)) {
            return count <= other.count ? this : other;
        }
        return new Stats(count + other.count, sum.add(other.sum), Math.min(min, other.min), Math.max(max, other.max));
    }

    /** Returns the mean in millionths, rounded half to even; 0 if there are no numbers. */
    public long mean() {
        return new BigDecimal(sum)
                .divide(BigDecimal.valueOf(Math.max(1, count)), 0, RoundingMode.HALF_EVEN)
                .longValue();
    }

    /** Returns whether any numbers have this count, sum and these extremes. */
    public boolean isPossible() {
        if (count <= 0) {
            return equals(NONE);
        }
        BigInteger others = BigInteger.valueOf(count - 1L);
        BigInteger low = BigInteger.valueOf(min);
        BigInteger high = BigInteger.valueOf(max);
        return min <= max
                && sum.compareTo(low.multiply(others).add(high)) >= 0
                && sum.compareTo(high.multiply(others).add(low)) <= 0;
    }

    public void write(RecordWriter to) {
        to.u32(count)
                .u64(sum.shiftRight(Long.SIZE).longValue())
                .u64(sum.longValue())
                .u64(min)
                .u64(max);
    }

    /** Reads stats. Impossible ones fail the reader's check. */
    public static Stats read(RecordReader from) {
        int count = from.u32();
        byte[] sum = from.bytes(2 * Long.BYTES).toArray();
        Stats stats = new Stats(count, sum.length == 0 ? BigInteger.ZERO : new BigInteger(sum), from.u64(), from.u64());
        from.check(stats.isPossible());
        return stats;
    }
}
