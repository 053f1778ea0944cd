package io.murmur.sim.program;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A distribution that does not depend on the order of its samples. Floating-point addition is not associative, so each
 * bucket takes the numbers that share their leading bits, and adds up the remaining bits as integers.
 */
final class Samples {
    /** The bits below the sign, the exponent and the first seven of the mantissa. */
    private static final int REST_BITS = 45;

    private static final int LOW_BITS = 22;

    private final Map<Integer, Bucket> buckets = new HashMap<>();
    private double min = Double.POSITIVE_INFINITY;
    private double max = Double.NEGATIVE_INFINITY;

    private static final class Bucket {
        long count;
        /** The sum of the remaining bits, in two halves that cannot overflow. */
        long high;

        long low;

        /** Returns the exact sum of the samples, given the lowest magnitude in the bucket. */
        BigDecimal sum(double base) {
            BigInteger ulps = BigInteger.valueOf(high).shiftLeft(LOW_BITS).add(BigInteger.valueOf(low));
            return new BigDecimal(base)
                    .multiply(BigDecimal.valueOf(count))
                    .add(new BigDecimal(Math.copySign(Math.ulp(base), base)).multiply(new BigDecimal(ulps)));
        }
    }

    void add(double sample) {
        long bits = Double.doubleToRawLongBits(sample);
        long rest = bits & (1L << REST_BITS) - 1;
        Bucket bucket = buckets.computeIfAbsent((int) (bits >>> REST_BITS), _ -> new Bucket());
        bucket.count++;
        bucket.high += rest >>> LOW_BITS;
        bucket.low += rest & (1L << LOW_BITS) - 1;
        min = Math.min(min, sample);
        max = Math.max(max, sample);
    }

    void addAll(Samples other) {
        other.buckets.forEach((leading, theirs) -> {
            Bucket bucket = buckets.computeIfAbsent(leading, _ -> new Bucket());
            bucket.count += theirs.count;
            bucket.high += theirs.high;
            bucket.low += theirs.low;
        });
        min = Math.min(min, other.min);
        max = Math.max(max, other.max);
    }

    /** Summarises at least one sample. */
    Figure figure(String name) {
        TreeMap<Double, Bucket> byBase = new TreeMap<>();
        buckets.forEach((leading, bucket) -> byBase.put(Double.longBitsToDouble((long) leading << REST_BITS), bucket));
        List<Map.Entry<Double, Bucket>> ordered = List.copyOf(byBase.entrySet());
        long count = ordered.stream().mapToLong(each -> each.getValue().count).sum();
        BigDecimal sum = ordered.stream()
                .map(each -> each.getValue().sum(each.getKey()))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        return new Figure(
                name,
                count,
                sum.round(MathContext.DECIMAL64),
                mean(sum, count),
                min,
                at(ordered, Math.ceilDiv(count, 2)),
                at(ordered, Math.ceilDiv(99 * count, 100)),
                max);
    }

    /** Returns the mean of the bucket with the sample of a rank, which counts from 1. */
    private double at(List<Map.Entry<Double, Bucket>> ordered, long rank) {
        long seen = 0;
        for (Map.Entry<Double, Bucket> each : ordered) {
            seen += each.getValue().count;
            if (seen >= rank) {
                return mean(each.getValue().sum(each.getKey()), each.getValue().count);
            }
        }
        return max;
    }

    private static double mean(BigDecimal sum, long count) {
        return sum.divide(BigDecimal.valueOf(count), MathContext.DECIMAL128).doubleValue();
    }
}
