package io.murmur.protocol.wire;

import io.murmur.protocol.state.Entry;
import org.jspecify.annotations.Nullable;

/** Decodes entries. A host may cache the result for bytes that it has seen, so that duplicates are not hashed again. */
@FunctionalInterface
public interface EntryDecoder {
    /** Returns the entry that occupies exactly these bytes, or null if they are malformed. */
    @Nullable
    Entry decode(byte[] bytes, int offset, int length);
}
