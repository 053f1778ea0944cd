package io.murmur.sim.sweep;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of the parts into which a sweep's runs are divided.
 *
 * @param number from 1 to {@code count}
 */
public record Part(int number, int count) {
    /** An undivided sweep. */
    public static final Part WHOLE = new Part(1, 1);

    /** Matches every {@link #fileName}. */
    static final String FILES = "part-*-of-*.json";

    private static final int COUNT_MAX = 100_000;
    private static final Pattern TEXT = Pattern.compile("(\\d{1,9})/(\\d{1,9})");

    public Part {
        if (count < 1 || count > COUNT_MAX) {
            throw new IllegalArgumentException("a sweep has 1 to " + COUNT_MAX + " parts");
        }
        if (number < 1 || number > count) {
            throw new IllegalArgumentException("there is no part " + number + " of " + count);
        }
    }

    /** Parses text such as {@code 3/20}, in which the parts are numbered from {@code first}. */
    public static Part parse(String text, int first) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("expected a part and the number of parts, such as 3/20");
        }
        int index = Integer.parseInt(matcher.group(1)) - first;
        int count = Integer.parseInt(matcher.group(2));
        if (count > 0 && (index < 0 || index >= count)) {
            throw new IllegalArgumentException(
                    "expected " + first + "/" + count + " to " + (count - 1 + first) + "/" + count);
        }
        return new Part(index + 1, count);
    }

    /** Returns whether this part has the run at a position. Consecutive runs go to consecutive parts. */
    public boolean has(long position) {
        return position % count == number - 1;
    }

    /** Returns the name of this part's file in a directory of results. */
    public String fileName() {
        return "part-" + number + "-of-" + count + ".json";
    }

    @Override
    public String toString() {
        return number + "/" + count;
    }
}
