package io.murmur.schema;

import java.util.Locale;

/** OpenTelemetry's stability levels. */
public enum Stability {
    DEVELOPMENT,
    ALPHA,
    BETA,
    RELEASE_CANDIDATE,
    STABLE;

    /** Returns the name used in a registry. */
    public String value() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Parses a stability level.
     *
     * @throws IllegalArgumentException if the name is unknown
     */
    public static Stability of(String value) {
        return valueOf(value.toUpperCase(Locale.ROOT));
    }
}
