package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.wire.Bytes;

/**
 * One version of a topic.
 *
 * @param body a {@link NameTable} or a {@link Sample}, encoded
 * @param version a hash of the body and of the part of the status that is worth a push; never 0
 */
record Snapshot(LookupStatus status, Bytes body, long version) {
    static final int BODY_BYTES_MAX = 60_000;

    /**
     * Counts are not part of the version, so they travel with renewals. Otherwise each new agent, or each instance of a
     * large service, would be pushed to every subscriber in the swarm. Names go only up, so their coverage is pushed.
     */
    static Snapshot of(Topic.Kind kind, LookupStatus status, Bytes body) {
        Coverage coverage = status.coverage();
        long hash = (status.truncated() ? 1 : 0)
                | (coverage.changing() ? 2 : 0)
                | (coverage.missingGroups() > 0 ? 4 : 0)
                | switch (status.freshness()) {
                    case CURRENT -> 0;
                    case STALE -> 8;
                    case UNKNOWN -> 16;
                };
        if (kind == Topic.Kind.NAMES) {
            hash = SplitMix64.next(SplitMix64.next(hash) + coverage.agents()) + coverage.groups();
            hash = SplitMix64.next(hash) + coverage.missingGroups();
        }
        return new Snapshot(status, body, hash(hash, body) | 1);
    }

    static long hash(long seed, Bytes bytes) {
        long hash = SplitMix64.next(seed);
        for (int i = 0; i < bytes.length(); i++) {
            hash = SplitMix64.next(hash ^ (bytes.at(i) & 0xFF));
        }
        return hash;
    }

    Snapshot with(LookupStatus other) {
        return new Snapshot(other, body, version);
    }
}
