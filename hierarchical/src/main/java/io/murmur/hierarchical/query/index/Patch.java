package io.murmur.hierarchical.query.index;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/** The difference between two bodies: the lengths of their common prefix and suffix, and the bytes in between. */
final class Patch {
    private static final int HEADER_BYTES = 4;

    private Patch() {}

    static Bytes between(Bytes base, Bytes next) {
        int shorter = Math.min(base.length(), next.length());
        int prefix = 0;
        while (prefix < shorter && base.at(prefix) == next.at(prefix)) {
            prefix++;
        }
        int suffix = 0;
        while (prefix + suffix < shorter
                && base.at(base.length() - 1 - suffix) == next.at(next.length() - 1 - suffix)) {
            suffix++;
        }
        return new RecordWriter()
                .u16(prefix)
                .u16(suffix)
                .bytes(next.part(prefix, next.length() - prefix - suffix))
                .toBytes();
    }

    /** Returns the patched body, or null if the patch does not fit the base. */
    static @Nullable Bytes apply(Bytes base, Bytes patch) {
        RecordReader from = new RecordReader(patch);
        int prefix = from.u16();
        int suffix = from.u16();
        Bytes middle = from.bytes(patch.length() - HEADER_BYTES);
        if (!from.isComplete()
                || prefix + suffix > base.length()
                || prefix + middle.length() + suffix > Snapshot.BODY_BYTES_MAX) {
            return null;
        }
        return new RecordWriter()
                .bytes(base.part(0, prefix))
                .bytes(middle)
                .bytes(base.part(base.length() - suffix, suffix))
                .toBytes();
    }
}
