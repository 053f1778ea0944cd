package io.murmur.hierarchical.query.summary;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Counts numbers in logarithmic buckets. While the encoding is too long, all neighbours are joined in pairs, so every
 * quantile keeps the same relative error (UDDSketch: Epicoco et al. 2020). More numbers never shorten the encoding, so
 * the level depends only on the numbers, and not on the order of merges.
 *
 * @param level how often the buckets were joined
 * @param buckets those that are not empty, ascending
 */
record Histogram(int level, List<Bucket> buckets) implements Sketch {
    private static final int BYTES_MAX = 860;

    /** The buckets in each doubling, at level 0. */
    private static final int RESOLUTION = 32;

    /** At this level all buckets fit, whatever their counts. */
    private static final int LEVEL_MAX = 5;

    private static final double LN_2 = StrictMath.log(2);

    /** @param index 0 for zero; otherwise it has the sign of the numbers, and grows with their magnitude */
    record Bucket(int index, long count) {}

    static Histogram of(List<Sample> samples) {
        return fitted(
                0,
                samples.stream().map(sample -> new Bucket(index(sample.reading().value(), 0), 1)));
    }

    private static int index(long value, int level) {
        if (value == 0) {
            return 0;
        }
        int step = (int) (RESOLUTION * StrictMath.log(Math.abs((double) value)) / LN_2);
        return Long.signum(value) * (1 + (step >> level));
    }

    Histogram merge(Histogram other) {
        int common = Math.max(level, other.level);
        return fitted(common, Stream.concat(at(common), other.at(common)));
    }

    private Stream<Bucket> at(int higher) {
        return buckets.stream()
                .map(bucket -> new Bucket(
                        Integer.signum(bucket.index) * (1 + ((Math.abs(bucket.index) - 1) >> (higher - level))),
                        bucket.count));
    }

    private static Histogram fitted(int level, Stream<Bucket> buckets) {
        SortedMap<Integer, Bucket> sums = new TreeMap<>();
        buckets.forEach(bucket ->
                sums.merge(bucket.index, bucket, (one, other) -> new Bucket(one.index, one.count + other.count)));
        Histogram histogram = new Histogram(level, List.copyOf(sums.values()));
        return histogram.fits() ? histogram : fitted(level + 1, histogram.at(level + 1));
    }

    private boolean fits() {
        RecordWriter to = new RecordWriter();
        write(to);
        return to.length() <= BYTES_MAX;
    }

    /** Returns the ratio of a bucket's upper bound to its lower bound. */
    private double growth() {
        return StrictMath.pow(2, (double) (1 << level) / RESOLUTION);
    }

    @Override
    public double error() {
        return (growth() - 1) / (growth() + 1);
    }

    /** Estimates the number with a rank, counted from 1. */
    long valueAt(long rank) {
        long seen = 0;
        for (Bucket bucket : buckets) {
            seen += bucket.count;
            if (seen >= rank) {
                // the harmonic mean of the bounds has the same relative distance from both
                double upper = StrictMath.pow(growth(), Math.abs(bucket.index));
                return Integer.signum(bucket.index) * Math.round(2 * upper / (growth() + 1));
            }
        }
        throw new IllegalArgumentException("rank " + rank + " is above the count, " + seen);
    }

    /** Writes each count with a bit for "a gap precedes it", and then the gap. The first index is in the header. */
    @Override
    public void write(RecordWriter to) {
        int next = buckets.isEmpty() ? 0 : buckets.getFirst().index;
        to.u8(level).u16(buckets.size()).u16(next);
        for (Bucket bucket : buckets) {
            int gap = bucket.index - next;
            varint(to, bucket.count << 1 | (gap > 0 ? 1 : 0));
            if (gap > 0) {
                varint(to, gap);
            }
            next = bucket.index + 1;
        }
    }

    static Histogram read(Stats stats, RecordReader from) {
        int level = from.u8();
        int size = from.u16();
        long next = (short) from.u16();
        from.check(level <= LEVEL_MAX && size <= BYTES_MAX);
        List<Bucket> buckets = new ArrayList<>();
        long count = 0;
        for (int i = 0; i < Math.min(size, BYTES_MAX); i++) {
            long word = varint(from);
            next += (word & 1) == 0 ? 0 : varint(from);
            from.check(word > 1 && next <= Short.MAX_VALUE);
            buckets.add(new Bucket((int) next++, word >> 1));
            count += word >> 1;
        }
        Histogram histogram = new Histogram(level, List.copyOf(buckets));
        from.check(count == stats.count() && histogram.fits());
        from.check(
                buckets.isEmpty()
                        ? level == 0
                        : buckets.getFirst().index == index(stats.min(), level)
                                && buckets.getLast().index == index(stats.max(), level));
        return histogram;
    }

    /** Writes seven bits to a byte, lowest first (LEB128). */
    private static void varint(RecordWriter to, long value) {
        long rest = value;
        for (; rest >= 0x80; rest >>>= 7) {
            to.u8((int) (rest | 0x80));
        }
        to.u8((int) rest);
    }

    private static long varint(RecordReader from) {
        long value = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += 7) {
            int next = from.u8();
            value |= (long) (next & 0x7F) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        from.check(false);
        return 0;
    }
}
