package io.murmur.telemetry.metric;

import io.opentelemetry.context.Context;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Allocation-free histograms in plain arrays, with a single writer. Any thread may read: values may be slightly stale,
 * but are never torn.
 */
public final class Buckets implements Histograms {
    private static final VarHandle COUNT = MethodHandles.arrayElementVarHandle(long[].class);
    private static final VarHandle NUMBER = MethodHandles.arrayElementVarHandle(double[].class);
    /** One cache line of padding at each end of an array, to prevent false sharing. */
    private static final int PADDING = 8;
    /** Each series has a sum, a minimum and a maximum. */
    private static final int NUMBERS = 3;

    private static final int MIN = 1;
    private static final int MAX = 2;

    private final double[][] bounds = Measure.ALL.stream()
            .map(measure ->
                    measure.bounds().stream().mapToDouble(Double::doubleValue).toArray())
            .toArray(double[][]::new);
    /** For each measure, the bucket counts of its series, laid out consecutively. */
    private final long[][] counts = Measure.ALL.stream()
            .map(measure -> new long
                    [PADDING + measure.series().size() * (measure.bounds().size() + 1) + PADDING])
            .toArray(long[][]::new);

    private final double[][] numbers =
            Measure.ALL.stream().map(Buckets::numbers).toArray(double[][]::new);

    private static double[] numbers(Measure measure) {
        double[] numbers = new double[PADDING + measure.series().size() * NUMBERS + PADDING];
        for (int series = 0; series < measure.series().size(); series++) {
            numbers[PADDING + series * NUMBERS + MIN] = Double.POSITIVE_INFINITY;
        }
        return numbers;
    }

    @Override
    public void record(Measure measure, int series, double value, Context context) {
        int number = measure.number();
        double[] upper = bounds[number];
        int bucket = 0;
        while (bucket < upper.length && value > upper[bucket]) {
            bucket++;
        }
        long[] cells = counts[number];
        int at = PADDING + series * (upper.length + 1) + bucket;
        sum(numbers[number], PADDING + series * NUMBERS, value);
        COUNT.setOpaque(cells, at, cells[at] + 1);
    }

    private static void sum(double[] cells, int at, double value) {
        if (value > 0) {
            NUMBER.setOpaque(cells, at, cells[at] + value);
        }
        if (value < cells[at + MIN]) {
            NUMBER.setOpaque(cells, at + MIN, value);
        }
        if (value > cells[at + MAX]) {
            NUMBER.setOpaque(cells, at + MAX, value);
        }
    }

    /** Returns the number of measurements in a bucket. */
    long count(Measure measure, int series, int bucket) {
        int at = PADDING + series * (measure.bounds().size() + 1) + bucket;
        return (long) COUNT.getOpaque(counts[measure.number()], at);
    }

    /** Returns the sum of a series. Negative measurements are excluded. */
    double sum(Measure measure, int series) {
        return number(measure, series, 0);
    }

    /** Returns the minimum of a series, or infinity if it is empty. */
    double min(Measure measure, int series) {
        return number(measure, series, MIN);
    }

    /** Returns the maximum of a series, or 0 if it is empty. */
    double max(Measure measure, int series) {
        return number(measure, series, MAX);
    }

    private double number(Measure measure, int series, int which) {
        return (double) NUMBER.getOpaque(numbers[measure.number()], PADDING + series * NUMBERS + which);
    }
}
