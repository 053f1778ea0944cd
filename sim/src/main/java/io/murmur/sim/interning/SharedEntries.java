package io.murmur.sim.interning;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.wire.EntryDecoder;
import org.jspecify.annotations.Nullable;

/**
 * Caches decoded entries, so that an entry is hashed once rather than once per copy. Each shard has a small
 * direct-mapped table in front of a cache that all shards share.
 */
final class SharedEntries implements EntryDecoder {
    private static final int SLOTS = 256;

    private final GlobalCache shared;
    private final Hasher hasher;
    private final Limits limits;
    private final @Nullable Entry[] recent = new Entry[SLOTS];

    SharedEntries(GlobalCache shared, Hasher hasher, Limits limits) {
        this.shared = shared;
        this.hasher = hasher;
        this.limits = limits;
    }

    /** The cache that all shards share. */
    static final class GlobalCache {
        private static final int ENTRIES_MAX = 262_144;

        private final Cache<Stamp, Entry> entries =
                Caffeine.newBuilder().maximumSize(ENTRIES_MAX).build();

        private record Stamp(long version, long owner, int length) {}
    }

    @Override
    public @Nullable Entry decode(byte[] bytes, int offset, int length) {
        if (Entry.peekLength(bytes, offset, length) != length) {
            return null;
        }
        long version = Entry.peekVersion(bytes, offset);
        long owner = Entry.peekOwner(bytes, offset);
        int slot = (int) (SplitMix64.mix(version ^ owner) >>> 56);
        Entry known = recent[slot];
        if (known != null && known.encodedAs(bytes, offset, length)) {
            return known;
        }
        GlobalCache.Stamp stamp = new GlobalCache.Stamp(version, owner, length);
        known = shared.entries.getIfPresent(stamp);
        if (known == null || !known.encodedAs(bytes, offset, length)) {
            known = compute(bytes, offset, length, stamp);
        }
        if (known != null) {
            recent[slot] = known;
        }
        return known;
    }

    private @Nullable Entry compute(byte[] bytes, int offset, int length, GlobalCache.Stamp stamp) {
        if (!(Entry.decode(bytes, offset, length, hasher, limits) instanceof Entry.Decoding.Decoded decoded)) {
            return null;
        }
        Entry entry = decoded.entry();
        Entry first = shared.entries.asMap().putIfAbsent(stamp, entry);
        return first != null && first.encodedAs(bytes, offset, length) ? first : entry;
    }
}
