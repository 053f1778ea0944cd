package io.murmur.hierarchical.query.summary;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The figures of some agents' readings. Immutable.
 *
 * @param sketch null if the shape is plain
 */
public record Summary(Shape shape, Stats stats, @Nullable Sketch sketch) {
    /** The longest encoding. */
    public static final int BYTES_MAX = 900;

    public static Summary empty(Shape shape) {
        return of(shape, List.of());
    }

    /** Summarises one sample of each agent, and skips those that the shape does not accept. */
    public static Summary of(Shape shape, List<Sample> samples) {
        List<Sample> accepted = samples.stream()
                .filter(sample -> shape.accepts(sample.reading()))
                .toList();
        Stats stats = Stats.NONE;
        for (Sample sample : accepted) {
            stats = stats.plus(
                    Stats.of(sample.reading().text() ? 0 : sample.reading().value()));
        }
        Sketch sketch = switch (shape.kind()) {
            case PLAIN -> null;
            case TOP -> Top.of(shape.k(), accepted.stream());
            case HISTOGRAM -> Histogram.of(accepted);
            case DISTINCT, TEXT -> Distinct.of(accepted);
        };
        return new Summary(shape, stats, sketch);
    }

    /**
     * Combines the summaries of disjoint sets of agents. If their counts overflow, one is forged, and the smaller is
     * returned.
     *
     * @throws IllegalArgumentException if their shapes differ
     */
    public Summary merge(Summary other) {
        if (!shape.equals(other.shape)) {
            throw new IllegalArgumentException("cannot merge " + shape + " with " + other.shape);
        }
        if (!stats.canAdd(other.stats)) {
            return stats.count() <= other.stats.count() ? this : other;
        }
        Sketch theirs = other.sketch;
        Sketch both = sketch == null || theirs == null
                ? null
                : switch (sketch) {
                    case Top top -> top.merge(shape.k(), (Top) theirs);
                    case Histogram histogram -> histogram.merge((Histogram) theirs);
                    case Distinct distinct -> distinct.merge((Distinct) theirs);
                };
        return new Summary(shape, stats.plus(other.stats), both);
    }

    /**
     * Estimates the lowest number that at least a fraction {@code q} of all numbers do not exceed, in millionths.
     * Returns 0 without numbers or without a histogram.
     */
    public long quantile(double q) {
        if (!(sketch instanceof Histogram histogram) || stats.count() == 0) {
            return 0;
        }
        // without the margin, 0.07 * 100 rounds up to 8
        long rank = (long) Math.ceil(q * stats.count() - 1e-6);
        if (rank <= 1 || rank >= stats.count()) {
            return rank <= 1 ? stats.min() : stats.max();
        }
        return Math.clamp(histogram.valueAt(rank), stats.min(), stats.max());
    }

    /** Estimates how many of the readings differ. Returns 0 unless the shape counts them. */
    public long distinct() {
        return sketch instanceof Distinct distinct ? Math.min(distinct.estimate(), stats.count()) : 0;
    }

    /** Returns the highest numbers, highest first. Returns none unless the shape lists them. */
    public List<Sample> top() {
        return sketch instanceof Top top ? top.samples() : List.of();
    }

    /** Returns the relative error: a bound for {@link #quantile}, the standard error for {@link #distinct}. */
    public double error() {
        return sketch == null ? 0 : sketch.error();
    }

    /** Writes this summary without its shape. */
    public void write(RecordWriter to) {
        stats.write(to);
        if (sketch != null) {
            sketch.write(to);
        }
    }

    /** Reads a summary. One that contradicts itself fails the reader's check. */
    public static Summary read(Shape shape, RecordReader from) {
        Stats stats = Stats.read(from);
        from.check(shape.kind() != Shape.Kind.TEXT || (stats.min() == 0 && stats.max() == 0));
        Sketch sketch = switch (shape.kind()) {
            case PLAIN -> null;
            case TOP -> Top.read(shape.k(), stats, from);
            case HISTOGRAM -> Histogram.read(stats, from);
            case DISTINCT, TEXT -> Distinct.read(stats, from);
        };
        return new Summary(shape, stats, sketch);
    }
}
