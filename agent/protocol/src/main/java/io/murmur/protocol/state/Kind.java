package io.murmur.protocol.state;

/** The kind of an entry. */
public enum Kind {
    /** The entry contains its value. */
    INLINE(0),
    /** The entry contains the hash and length of a large value, which is stored separately. */
    REFERENCE(1),
    /** The key was deleted. */
    TOMBSTONE(2);

    private final int code;

    Kind(int code) {
        this.code = code;
    }

    /** Returns the wire code. */
    int code() {
        return code;
    }
}
