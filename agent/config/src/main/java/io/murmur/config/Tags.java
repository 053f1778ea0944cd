package io.murmur.config;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Metadata of an agent or a service, such as {@code role=worker,skills=search,code}. A value with commas is a list.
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
        values = new TreeMap<>(values);
        values.replaceAll((name, value) -> value.contains(",") ? list(name, List.of(value.split(",", -1))) : value);
        int bytes = 0;
        for (Map.Entry<String, String> tag : values.entrySet()) {
            Check.that(
                    NAME.matcher(tag.getKey()).matches(),
                    "the name of a tag must be 1 to 63 letters, digits, dots, dashes, slashes and underscores: \""
                            + tag.getKey() + "\"");
            Check.that(
                    tag.getValue().chars().noneMatch(Character::isISOControl),
                    "the value of a tag cannot contain control characters: " + tag.getKey());
            bytes += 2 + (tag.getKey() + tag.getValue()).getBytes(StandardCharsets.UTF_8).length;
        }
        Check.that(bytes <= BYTES_MAX, "tags can have at most " + BYTES_MAX + " bytes in total, not " + bytes);
        values = Collections.unmodifiableSortedMap(values);
    }

    public Tags(Map<String, String> values) {
        this(new TreeMap<>(values));
    }

    /**
     * Returns the value of a tag that is a list.
     *
     * @throws IllegalArgumentException if an item is empty, or would make the format of {@link #toString} ambiguous
     */
    public static String list(String name, List<String> items) {
        Check.that(
                items.stream().noneMatch(item -> item.isBlank() || item.contains(",") || item.contains("=")),
                "an item of the list " + name + " cannot be empty, or contain a comma or an equals sign");
        return items.stream().map(String::strip).collect(Collectors.joining(","));
    }

    /** Joins repeated options for {@link #parse}. Two commas end a list, so a malformed option cannot extend one. */
    public static String join(List<String> options) {
        return String.join(",,", options);
    }

    /**
     * Parses the format of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static Tags parse(String text) {
        SortedMap<String, String> values = new TreeMap<>();
        String name = "";
        for (String part : text.split(",", -1)) {
            int equals = part.indexOf('=');
            if (part.isBlank()) {
                name = "";
            } else if (equals < 0 && !name.isEmpty()) {
                values.merge(name, "," + part, String::concat);
            } else {
                Check.that(equals > 0, "a tag must have the form name=value: \"" + part + "\"");
                name = part.substring(0, equals).strip();
                Check.that(
                        values.put(name, part.substring(equals + 1).strip()) == null,
                        "the tag " + name + " appears twice");
            }
        }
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
