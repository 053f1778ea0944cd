package io.murmur.hierarchical.query.rollup;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The own counts that an agent has yet to pass on. Late ones are released gradually, so that rates show no spike. */
final class Backlog {
    /** The counts of this many intervals are released in one. */
    private static final double CATCH_UP = 1.25;

    /** A longer backlog is released faster, so that catching up ends. */
    private static final double INTERVALS_MAX = 360;

    private final SortedMap<String, Long> counts = new TreeMap<>();
    private double intervals;

    /** Counts, and the number of intervals in which they arose. */
    record Batch(SortedMap<String, Long> counts, double intervals) {
        static Batch empty() {
            return new Batch(new TreeMap<>(), 0);
        }
    }

    void add(Map<String, Long> more, double ofIntervals) {
        more.forEach((series, count) -> counts.merge(series, count, Figures::sum));
        intervals = Math.min(intervals + ofIntervals, INTERVALS_MAX);
    }

    boolean hasRoom(Map<String, Long> more) {
        return counts.size()
                        + more.keySet().stream()
                                .filter(series -> !counts.containsKey(series))
                                .count()
                <= Figures.SERIES_MAX;
    }

    /** Removes what one interval may release, or everything. */
    Batch take(boolean all) {
        double released = all ? intervals : Math.min(intervals, CATCH_UP);
        double share = released < intervals ? released / intervals : 1;
        SortedMap<String, Long> taken = new TreeMap<>();
        counts.replaceAll((series, count) -> {
            long part = share == 1 ? count : Math.min(count, (long) Math.ceil(count * share));
            taken.put(series, part);
            return count - part;
        });
        counts.values().removeIf(count -> count == 0);
        intervals -= released;
        return new Batch(taken, released);
    }
}
