package io.murmur.nativeimage;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The options of {@code MURMUR_JAVA_OPTS}, in a JVM's syntax.
 *
 * @param properties the system properties
 * @param flags the options that log collections
 * @param ignored options that only a JVM has
 */
record JavaOptions(HeapSizes heap, Map<String, String> properties, Map<String, Boolean> flags, List<String> ignored) {
    private static final Pattern OPTION =
            Pattern.compile("(-Xm[xn]|-D(?=[^=])|-XX:[+-](?=(?:Print|Verbose)GC$)|-XX:\\w+=)(.*)");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,13})([kmgt]?)");
    private static final Pattern PERCENTAGE = Pattern.compile("100(\\.0*)?|\\d\\d?(\\.\\d*)?");

    private static final long HEAP_BYTES_MIN = 16 << 20;
    private static final long BYTES_MAX = 1L << 40;

    /**
     * Parses options that are separated by white space. The last of a kind wins.
     *
     * @throws IllegalArgumentException if a size is invalid
     */
    static JavaOptions parse(String text, String command, long memoryBytes) {
        long maxBytes = HeapSizes.maxBytes(command, memoryBytes);
        long youngBytes = 0;
        Map<String, String> properties = new LinkedHashMap<>();
        Map<String, Boolean> flags = new LinkedHashMap<>();
        List<String> ignored = new ArrayList<>();
        for (String option : text.isBlank() ? new String[0] : text.strip().split("\\s+", -1)) {
            Matcher parts = OPTION.matcher(option);
            if (!parts.matches()) {
                ignored.add(option);
                continue;
            }
            String kind = parts.group(1);
            String value = parts.group(2);
            switch (kind) {
                case "-Xmx", "-XX:MaxHeapSize=" -> maxBytes = size(option, value, HEAP_BYTES_MIN);
                case "-Xmn", "-XX:MaxNewSize=" -> youngBytes = size(option, value, 1 << 20);
                case "-XX:MaxRAMPercentage=" -> {
                    if (!PERCENTAGE.matcher(value).matches()) {
                        throw new IllegalArgumentException(option + " needs a number from 0 to 100");
                    }
                    maxBytes = Math.max(HEAP_BYTES_MIN, (long) (memoryBytes * Double.parseDouble(value) / 100));
                }
                case "-D" -> {
                    String[] property = value.split("=", 2);
                    properties.put(property[0], property.length == 2 ? property[1] : "");
                }
                case "-XX:+", "-XX:-" -> flags.put(value, kind.endsWith("+"));
                default -> ignored.add(option);
            }
        }
        return new JavaOptions(new HeapSizes(maxBytes, youngBytes), properties, flags, ignored);
    }

    private static long size(String option, String value, long bytesMin) {
        Matcher size = SIZE.matcher(value.toLowerCase(Locale.ROOT));
        if (size.matches()) {
            int shift = size.group(2).isEmpty() ? 0 : 10 + 10 * "kmgt".indexOf(size.group(2));
            long number = Long.parseLong(size.group(1));
            if (number <= BYTES_MAX >> shift && number << shift >= bytesMin) {
                return number << shift;
            }
        }
        throw new IllegalArgumentException(option + " needs a size from " + (bytesMin >> 20) + "m to 1t, such as 512m");
    }
}
