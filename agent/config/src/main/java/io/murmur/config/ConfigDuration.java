package io.murmur.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A non-negative duration, written as in the configuration and in scenarios. */
public record ConfigDuration(long nanos) {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,19})(\\.\\d{1,9})?\\s*(ns|us|ms|s|m|h|d)");
    private static final String[] UNITS = {"d", "h", "m", "s", "ms", "us"};

    public ConfigDuration {
        if (nanos < 0) {
            throw new IllegalArgumentException("negative duration: " + nanos + " ns");
        }
    }

    /**
     * Parses a number with one of the units ns, us, ms, s, m, h and d, such as {@code 200ms} or {@code 1.5s}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static ConfigDuration parse(String text) {
        Matcher matcher = TEXT.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException("not a duration: " + text);
        }
        long unit = nanosOf(matcher.group(3));
        long fraction = matcher.group(2) == null ? 0 : Math.round(Double.parseDouble(matcher.group(2)) * unit);
        return new ConfigDuration(Math.addExact(Math.multiplyExact(Long.parseLong(matcher.group(1)), unit), fraction));
    }

    private static long nanosOf(String unit) {
        return switch (unit) {
            case "d" -> 86_400_000_000_000L;
            case "h" -> 3_600_000_000_000L;
            case "m" -> 60_000_000_000L;
            case "s" -> 1_000_000_000L;
            case "ms" -> 1_000_000L;
            case "us" -> 1_000L;
            default -> 1L;
        };
    }

    /** Formats the duration for {@link #parse}, in the largest unit that divides it. */
    @Override
    public String toString() {
        for (String unit : UNITS) {
            if (nanos != 0 && nanos % nanosOf(unit) == 0) {
                return nanos / nanosOf(unit) + unit;
            }
        }
        return nanos == 0 ? "0s" : nanos + "ns";
    }
}
