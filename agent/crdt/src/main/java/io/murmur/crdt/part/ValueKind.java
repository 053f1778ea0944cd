package io.murmur.crdt.part;

import org.jspecify.annotations.Nullable;

/** The kind of a value that merges. */
public enum ValueKind {
    COUNTER(1),
    SET(2),
    MAP(3),
    MAXIMUM(4),
    MINIMUM(5);

    private final int code;

    ValueKind(int code) {
        this.code = code;
    }

    /** Returns the code in the key of a part. */
    byte code() {
        return (byte) code;
    }

    /** Returns the kind with a code, or null if this release knows none. */
    static @Nullable ValueKind of(int code) {
        for (ValueKind kind : values()) {
            if (kind.code == code) {
                return kind;
            }
        }
        return null;
    }

    /** Returns whether this is a set or a map, in which each write has a tag. */
    public boolean isTagged() {
        return this == SET || this == MAP;
    }

    /** Returns whether this is a maximum or a minimum. */
    public boolean isExtreme() {
        return this == MAXIMUM || this == MINIMUM;
    }
}
