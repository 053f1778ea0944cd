package io.murmur.protocol.host;

import io.murmur.protocol.state.Entry;

/** Verifies that an entry was sealed by its owner. Called once per new entry, not for duplicates. */
@FunctionalInterface
public interface Verifier {
    boolean genuine(Entry entry);

    /** Returns whether an entry's owner may write its key, provided that the entry is genuine. */
    default boolean isAuthorised(Entry entry) {
        return entry.isAuthorised();
    }
}
