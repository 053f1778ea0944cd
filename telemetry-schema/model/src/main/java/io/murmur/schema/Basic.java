package io.murmur.schema;

import java.util.List;

/**
 * How a metric is exported in the basic set, which every agent exports by default.
 *
 * @param by the attributes to retain; series that differ only in others are aggregated
 * @param only the values of those attributes to export; empty for all
 * @param bounds the bucket bounds of a histogram
 */
public record Basic(List<String> by, List<String> only, List<Double> bounds) {
    public Basic {
        by = List.copyOf(by);
        only = List.copyOf(only);
        bounds = List.copyOf(bounds);
    }
}
