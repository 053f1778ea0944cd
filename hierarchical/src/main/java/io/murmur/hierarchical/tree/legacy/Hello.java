package io.murmur.hierarchical.tree.legacy;

import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Family;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The message that proves its sender to be newer than release 0.2: the family and one byte of flags. Unknown flags and
 * further bytes are ignored, so that later releases can extend it.
 *
 * @param legacyMembers whether the sender's group has a legacy member, as far as the sender knows
 * @param asks whether the sender needs a response
 * @param grantsLongLeases whether the sender accepts a lease above its own setting
 */
record Hello(boolean legacyMembers, boolean asks, boolean isResponse, boolean grantsLongLeases) {
    static final int BYTES = 2;

    private static final int LEGACY_MEMBERS = 1;
    private static final int ASKS = 2;
    private static final int RESPONSE = 4;

    /** Set from release 0.4 on. */
    private static final int LONG_LEASES = 8;

    Hello(boolean legacyMembers, boolean asks, boolean isResponse) {
        this(legacyMembers, asks, isResponse, true);
    }

    /** Returns null if the body is malformed. */
    static @Nullable Hello read(DatagramReader datagram, int index) {
        if (datagram.bodyLength(index) < BYTES) {
            return null;
        }
        int flags = datagram.bytes()[datagram.bodyOffset(index) + 1];
        return new Hello(
                (flags & LEGACY_MEMBERS) != 0,
                (flags & ASKS) != 0,
                (flags & RESPONSE) != 0,
                (flags & LONG_LEASES) != 0);
    }

    static boolean isIn(DatagramReader datagram) {
        for (int i = 0; i < datagram.size(); i++) {
            if (datagram.kind(i) == DatagramLayout.EXTENSION && datagram.family(i) == Family.LEGACY) {
                return true;
            }
        }
        return false;
    }

    /** Fills a body of {@value #BYTES} bytes, unless the datagram had no room for one. */
    void write(@Nullable ByteBuffer body) {
        int flags = (legacyMembers ? LEGACY_MEMBERS : 0)
                | (asks ? ASKS : 0)
                | (isResponse ? RESPONSE : 0)
                | (grantsLongLeases ? LONG_LEASES : 0);
        if (body != null) {
            body.put((byte) Family.LEGACY).put((byte) flags);
        }
    }
}
