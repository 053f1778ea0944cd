package io.murmur.sidecar.host.node;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.wire.EntryDecoder;
import org.jspecify.annotations.Nullable;

/**
 * Decodes entries through a direct-mapped cache. A duplicate is recognised by comparing its bytes, which is cheaper
 * than hashing them. A colliding entry replaces the cached one.
 */
final class RecentEntries implements EntryDecoder {
    /** Longer entries arrive in fragments, and rarely twice. */
    private static final int BYTES_MAX = 1_200;

    private final Hasher hasher;
    private final Limits limits;
    private final @Nullable Entry[] slots;

    /** @param slotsMax the capacity, rounded down to a power of two */
    RecentEntries(Hasher hasher, Limits limits, int slotsMax) {
        this.hasher = hasher;
        this.limits = limits;
        this.slots = new @Nullable Entry[Integer.highestOneBit(slotsMax)];
    }

    @Override
    public @Nullable Entry decode(byte[] bytes, int offset, int length) {
        if (Entry.peekLength(bytes, offset, length) != length) {
            return null;
        }
        int slot = slot(Entry.peekVersion(bytes, offset), Entry.peekOwner(bytes, offset));
        Entry cached = slots[slot];
        if (cached != null && cached.encodedAs(bytes, offset, length)) {
            return cached;
        }
        if (Entry.decode(bytes, offset, length, hasher, limits) instanceof Entry.Decoding.Decoded(Entry entry)) {
            if (length <= BYTES_MAX) {
                slots[slot] = entry;
            }
            return entry;
        }
        return null;
    }

    private int slot(long version, long owner) {
        long mixed = (version ^ Long.rotateLeft(owner, 32)) * 0x9E3779B97F4A7C15L;
        return (int) (mixed >>> 32) & (slots.length - 1);
    }
}
