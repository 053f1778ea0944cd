package io.murmur.sim.sweep;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A swept option or key, and its values.
 *
 * @param name the option's name without dashes, or the key's path
 * @param values distinct values
 */
public record Axis(String name, List<String> values) {
    private static final Pattern RANGE = Pattern.compile("(\\d{1,9})\\.\\.(\\d{1,9})");
    private static final int VALUES_MAX = 1_000;

    /** Parses text such as {@code fanout=2..6} or {@code loss=0,0.1,0.3}. */
    public static Axis parse(String text) {
        int sign = text.indexOf('=');
        if (sign < 1 || sign == text.length() - 1) {
            throw new IllegalArgumentException(
                    "expected an option or key and its values, such as fanout=2..6 or loss=0,0.1");
        }
        LinkedHashSet<String> values = new LinkedHashSet<>();
        for (String part : text.substring(sign + 1).split(",", -1)) {
            values.addAll(values(part.strip()));
        }
        return new Axis(text.substring(0, sign).strip(), List.copyOf(values));
    }

    private static List<String> values(String part) {
        Matcher range = RANGE.matcher(part);
        if (part.isEmpty()) {
            throw new IllegalArgumentException("a value is empty");
        }
        if (!range.matches()) {
            return List.of(part);
        }
        int first = Integer.parseInt(range.group(1));
        int last = Integer.parseInt(range.group(2));
        if (last < first || last - first >= VALUES_MAX) {
            throw new IllegalArgumentException(part + " is not a range of 1 to " + VALUES_MAX + " numbers");
        }
        return IntStream.rangeClosed(first, last).mapToObj(Integer::toString).toList();
    }

    /** Returns every combination of values, keyed by option name. The last option varies fastest. */
    public static List<Map<String, String>> combinations(List<Axis> axes) {
        List<Map<String, String>> all = List.of(Map.of());
        for (Axis axis : axes) {
            List<Map<String, String>> longer = new ArrayList<>();
            for (Map<String, String> before : all) {
                for (String value : axis.values) {
                    Map<String, String> point = new LinkedHashMap<>(before);
                    point.put(axis.name, value);
                    longer.add(point);
                }
            }
            all = longer;
        }
        return all;
    }

    /** Parses several axes. Each option may appear only once. */
    public static List<Axis> parse(String[] texts) {
        List<Axis> axes = Arrays.stream(texts).map(Axis::parse).toList();
        long names = axes.stream().map(Axis::name).distinct().count();
        if (names < axes.size()) {
            throw new IllegalArgumentException("an option is given twice");
        }
        return axes;
    }
}
