package io.murmur.schema;

import io.opentelemetry.api.common.AttributeKey;
import java.util.List;

/**
 * A declared attribute.
 *
 * @param key its name and type
 * @param values the members of an enum; empty for other attributes
 */
public record Attribute(AttributeKey<?> key, List<String> values, Stability stability) {
    /** The catch-all value of OpenTelemetry's open enums. */
    private static final String OTHER = "_OTHER";

    public String name() {
        return key.getKey();
    }

    /** Returns whether this is an enum without a catch-all value. */
    public boolean closed() {
        return !values.isEmpty() && !values.contains(OTHER);
    }

    /** Returns whether a value is allowed for this attribute. */
    public boolean allows(Object value) {
        return !closed() || (value instanceof String text && values.contains(text));
    }
}
