package io.murmur.hierarchical.tree.spread;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;

/**
 * An entry's write time, rounded to about one interval. Entries of the same slot take the same routes, so they can
 * share datagrams.
 */
final class TimeSlot {
    /** The base-2 logarithm of a slot's length in milliseconds. */
    private static final int BITS = 8;

    private TimeSlot() {}

    static long of(Entry entry) {
        return Version.millis(entry.version()) >> BITS;
    }
}
