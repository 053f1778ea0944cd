package io.murmur.hierarchical.query.facts;

import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The value of a service or tags entry: a JSON object of scalar fields and tags. Unknown structures are skipped, so
 * later releases can add them. A tag with commas is encoded as an array.
 */
public record EntryFields(Map<String, String> values, Map<String, String> tags) {
    static final String TAGS = "tags";

    public EntryFields {
        values = sorted(values);
        tags = sorted(tags);
    }

    private static Map<String, String> sorted(Map<String, String> fields) {
        return fields.isEmpty() ? Collections.emptyMap() : Collections.unmodifiableSortedMap(new TreeMap<>(fields));
    }

    /** Encodes the fields in the order of their names. */
    public Bytes encode() {
        StringJoiner json = object(values, EntryFields::quote);
        if (!tags.isEmpty()) {
            json.add(quote(TAGS) + ":" + object(tags, EntryFields::tag));
        }
        return Bytes.utf8(json.toString());
    }

    private static StringJoiner object(Map<String, String> fields, UnaryOperator<String> encode) {
        StringJoiner json = new StringJoiner(",", "{", "}");
        fields.forEach((name, value) -> json.add(quote(name) + ":" + encode.apply(value)));
        return json;
    }

    private static String tag(String value) {
        return value.contains(",") ? "[" + quote(value).replace(",", "\",\"") + "]" : quote(value);
    }

    private static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next < ' ') {
                quoted.append("\\u").append(HexFormat.of().toHexDigits(next));
            } else {
                quoted.append(next == '"' || next == '\\' ? "\\" : "").append(next);
            }
        }
        return quoted.append('"').toString();
    }

    /** Decodes a value, or returns null if it is malformed. Other agents' entries are untrusted input. */
    public static @Nullable EntryFields read(byte[] bytes) {
        try {
            return new FieldParser(new String(bytes, StandardCharsets.UTF_8)).fields();
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns a field, or the empty string if it is absent. */
    public String value(String name) {
        return values.getOrDefault(name, "");
    }
}
