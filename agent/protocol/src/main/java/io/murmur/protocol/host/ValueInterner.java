package io.murmur.protocol.host;

/**
 * Deduplicates equal values among the agents of one host. In a large simulation, most agents have the same view of the
 * tree.
 */
public interface ValueInterner {
    /** Interns nothing. For a host with one agent. */
    ValueInterner NONE = new ValueInterner() {};

    /** Returns a canonical instance equal to {@code value}. */
    default <T> T intern(T value) {
        return value;
    }
}
