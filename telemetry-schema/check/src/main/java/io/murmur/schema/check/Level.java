package io.murmur.schema.check;

import java.util.Locale;

/** The severity of a finding, in ascending order. */
public enum Level {
    /** No action is needed. */
    INFORMATION,
    /** A suggested improvement. */
    IMPROVEMENT,
    /** The signal violates its declaration. */
    VIOLATION;

    /** Returns the name used in reports. */
    public String value() {
        return name().toLowerCase(Locale.ROOT);
    }
}
