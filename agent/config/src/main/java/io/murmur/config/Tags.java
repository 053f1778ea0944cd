package io.murmur.config;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Metadata of an agent or a service, such as {@code role=worker,rack=r7}.
 *
 * @param values keyed by name; at most {@value #BYTES_MAX} bytes in total
 */
public record Tags(SortedMap<String, String> values) {
    /** The maximum total size of all names and values, counting two extra bytes per tag. */
    public static final int BYTES_MAX = 1_024;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_./-]{0,62}");

    /** No tags. */
    public static final Tags NONE = new Tags(Map.of());

    public Tags {
        int bytes = 0;
        for (Map.Entry<String, String> tag : values.entrySet()) {
            Check.that(
                    NAME.matcher(tag.getKey()).matches(),
                    "the name of a tag must be 1 to 63 letters, digits, dots, dashes, slashes and underscores: \""
                            + tag.getKey() + "\"");
            Check.that(
                    tag.getValue().indexOf(',') < 0 && tag.getValue().chars().noneMatch(Character::isISOControl),
                    "the value of a tag cannot contain commas or control characters: " + tag.getKey());
            bytes += 2 + (tag.getKey() + tag.getValue()).getBytes(StandardCharsets.UTF_8).length;
        }
        Check.that(bytes <= BYTES_MAX, "tags can have at most " + BYTES_MAX + " bytes in total, not " + bytes);
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    public Tags(Map<String, String> values) {
        this(new TreeMap<>(values));
    }

    /**
     * Parses the format of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static Tags parse(String text) {
        SortedMap<String, String> values = new TreeMap<>();
        Arrays.stream(text.split(",", -1)).filter(tag -> !tag.isBlank()).forEach(tag -> {
            int equals = tag.indexOf('=');
            Check.that(equals > 0, "a tag must have the form name=value: \"" + tag + "\"");
            String name = tag.substring(0, equals).strip();
            Check.that(
                    values.put(name, tag.substring(equals + 1).strip()) == null, "the tag " + name + " appears twice");
        });
        return new Tags(values);
    }

    /** Returns a copy with one tag added or replaced. */
    public Tags with(String name, String value) {
        SortedMap<String, String> changed = new TreeMap<>(values);
        changed.put(name, value);
        return new Tags(changed);
    }

    /** Returns a copy with one tag removed. */
    public Tags without(String name) {
        SortedMap<String, String> changed = new TreeMap<>(values);
        changed.remove(name);
        return new Tags(changed);
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    @Override
    public String toString() {
        return values.entrySet().stream()
                .map(tag -> tag.getKey() + "=" + tag.getValue())
                .collect(Collectors.joining(","));
    }
}
