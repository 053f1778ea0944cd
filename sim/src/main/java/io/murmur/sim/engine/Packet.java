package io.murmur.sim.engine;

import io.murmur.protocol.wire.DatagramLayout;

/** A datagram for the next hop, with what its {@link Routing} adds. Each shard reuses one instance. */
final class Packet {
    /** The maximum datagram size, as at a deployed agent with the default MTU. */
    static final int DATAGRAM_BYTES_MAX = DatagramLayout.DATAGRAM_BYTES;

    static final int BYTES_MAX = DATAGRAM_BYTES_MAX + PathRouting.TRAILER_BYTES;

    byte[] bytes = {};
    int offset;
    int length;
    /** Whether it takes a round in lock-step. What a relay forwards has taken one already. */
    boolean hasUpdates;

    Packet of(byte[] content, int start, int count, boolean updates) {
        bytes = content;
        offset = start;
        length = count;
        hasUpdates = updates;
        return this;
    }
}
