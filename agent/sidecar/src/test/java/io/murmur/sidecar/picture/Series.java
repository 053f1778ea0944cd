package io.murmur.sidecar.picture;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Prometheus time series.
 *
 * @param query the id of the query that returned it, {@code A} for a panel's first
 * @param points in time order, without missing samples
 */
record Series(String query, String name, Map<String, String> labels, List<Point> points) {
    private static final Pattern LABEL = Pattern.compile("\\{\\{\\s*(\\w+)\\s*}}");

    /** A sample. The time is in seconds since the Unix epoch. */
    record Point(double at, double value) {}

    /** The last value, or NaN. */
    double last() {
        return points.isEmpty() ? Double.NaN : points.getLast().value();
    }

    /** Expands a legend format with the labels. Without a format, lists all labels. */
    static String named(String format, Map<String, String> labels) {
        if (format.isEmpty() || format.equals("__auto")) {
            Map<String, String> rest = new TreeMap<>(labels);
            String metric = rest.remove("__name__");
            return (metric == null ? "" : metric) + rest;
        }
        return LABEL.matcher(format)
                .replaceAll(found -> Matcher.quoteReplacement(labels.getOrDefault(found.group(1), "")));
    }
}
