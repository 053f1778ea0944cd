package io.murmur.telemetry.rollup;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A bucket of a histogram, or its sum. It names all bounds, because a leader may have recorded no such histogram.
 *
 * @param bucket an index into the bounds, their number for the overflow bucket, or {@link #SUM}
 */
record HistogramPart(List<Double> bounds, int bucket) {
    static final int SUM = -1;

    String text() {
        return bounds.stream()
                        .map(bound ->
                                BigDecimal.valueOf(bound).stripTrailingZeros().toPlainString())
                        .collect(Collectors.joining(","))
                + ":" + bucket;
    }

    /** Returns null if the text is malformed. */
    static @Nullable HistogramPart parse(String text) {
        int colon = text.indexOf(':');
        try {
            List<Double> bounds = colon <= 0
                    ? List.of()
                    : Arrays.stream(text.substring(0, colon).split(",", -1))
                            .map(Double::valueOf)
                            .toList();
            int bucket = Integer.parseInt(text.substring(colon + 1));
            boolean ascending = bounds.stream().allMatch(Double::isFinite)
                    && IntStream.range(1, bounds.size()).allMatch(i -> bounds.get(i - 1) < bounds.get(i));
            return ascending && bucket >= SUM && bucket <= bounds.size() ? new HistogramPart(bounds, bucket) : null;
        } catch (NumberFormatException _) {
            return null;
        }
    }

    /** Returns the bucket among other bounds that contains this one's upper bound. */
    int within(List<Double> others) {
        double upper = bucket < bounds.size() ? bounds.get(bucket) : Double.POSITIVE_INFINITY;
        return (int) others.stream().filter(bound -> bound < upper).count();
    }
}
