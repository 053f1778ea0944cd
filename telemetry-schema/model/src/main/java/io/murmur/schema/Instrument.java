package io.murmur.schema;

import java.util.Locale;

/** The kinds of instruments, synchronous or observable. */
public enum Instrument {
    COUNTER,
    UPDOWNCOUNTER,
    GAUGE,
    HISTOGRAM;

    /** Returns the name used in a registry. */
    public String value() {
        return name().toLowerCase(Locale.ROOT);
    }
}
