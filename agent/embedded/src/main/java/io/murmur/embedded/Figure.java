package io.murmur.embedded;

/**
 * The amounts that a program has counted, or the samples that it has recorded, under one name.
 *
 * @param count the number of amounts or samples
 * @param sum their sum, which is a counter's value
 */
public record Figure(long count, double sum, double min, double max) {
    static Figure of(double value) {
        return new Figure(1, value, value, value);
    }

    Figure plus(Figure other) {
        return new Figure(count + other.count, sum + other.sum, Math.min(min, other.min), Math.max(max, other.max));
    }
}
