package io.murmur.hierarchical.query.rollup;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The metrics of one or more agents, by series. The names of series are opaque, apart from {@link #SUBJECT}.
 *
 * @param counts increments, which are positive and added once
 * @param levels current values, which are added over agents
 * @param peaks current values, of which only the highest of each ranking are kept
 */
public record Figures(SortedMap<String, Long> counts, SortedMap<String, Long> levels, SortedMap<String, Long> peaks) {
    /** In the name of a peak, separates its ranking from whom it is about. */
    public static final char SUBJECT = '\u001e';

    /** The number of peaks that a ranking keeps. */
    public static final int PEAKS_MAX = 5;

    /** The maximum length of a series' name in UTF-8. */
    public static final int NAME_BYTES_MAX = 512;

    /** The number of series of one kind that a leader takes from its members. */
    public static final int SERIES_MAX = 2_048;

    public Figures() {
        this(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    /** Adds another's levels and peaks. */
    void addGauges(Figures other) {
        other.levels.forEach((series, value) -> {
            if (levels.size() < SERIES_MAX) {
                levels.merge(series, value, Figures::sum);
            }
        });
        other.peaks.forEach((series, value) -> peaks.merge(series, value, Math::max));
    }

    /** Drops all but the highest peaks of each ranking. Among equal ones the first name stays, so a list is stable. */
    void trimPeaks() {
        Map<String, Integer> kept = new HashMap<>();
        for (Map.Entry<String, Long> peak : peaks.entrySet().stream()
                .map(Map.Entry::copyOf)
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .toList()) {
            String ranking = peak.getKey().substring(0, peak.getKey().indexOf(SUBJECT) + 1);
            if (kept.merge(ranking, 1, Integer::sum) > PEAKS_MAX || peaks.size() > SERIES_MAX) {
                peaks.remove(peak.getKey());
            }
        }
    }

    /** Adds to a value that is not negative. The sum saturates, so that a lying member cannot make it fall. */
    public static long sum(long value, long more) {
        return value + more < 0 ? Long.MAX_VALUE : value + more;
    }
}
