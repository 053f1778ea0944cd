package io.murmur.schema.registry;

import java.util.List;

/** The definitions that a registry imports from OpenTelemetry. In a name, {@code *} is a wildcard. */
public record Imports(List<Import> attributeGroups, List<Import> metrics, List<Import> spans, List<Import> entities) {
    /** A name or pattern, and its source location. */
    public record Import(Place place, String pattern) {
        boolean matches(String name) {
            return name.matches(pattern.replace(".", "\\.").replace("*", ".*"));
        }
    }
}
