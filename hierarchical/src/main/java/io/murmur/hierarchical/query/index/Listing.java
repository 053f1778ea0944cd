package io.murmur.hierarchical.query.index;

import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The content of a topic, as this agent has computed it.
 *
 * @param body a {@link NameTable} or a {@link Sample}, encoded
 */
record Listing(LookupStatus status, Bytes body) {
    static Listing of(Snapshot snapshot) {
        return new Listing(snapshot.status(), snapshot.body());
    }

    boolean isIn(@Nullable Snapshot snapshot) {
        return snapshot != null && status.equals(snapshot.status()) && body.equals(snapshot.body());
    }
}
