package io.murmur.hierarchical.legacy;

import io.murmur.hierarchical.wire.Family;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * The message that proves its sender to be newer than release 0.2: the family and one byte of flags. Unknown flags and
 * further bytes are ignored, so that later releases can extend it.
 *
 * @param legacyMembers whether the sender's group has a legacy member, as far as the sender knows
 * @param asks whether the sender needs a response
 */
record Hello(boolean legacyMembers, boolean asks, boolean isResponse) {
    private static final int LEGACY_MEMBERS = 1;
    private static final int ASKS = 2;
    private static final int RESPONSE = 4;

    /** Returns null if the body is malformed. */
    static @Nullable Hello read(Bytes body) {
        if (body.length() < 2) {
            return null;
        }
        int flags = body.at(1);
        return new Hello((flags & LEGACY_MEMBERS) != 0, (flags & ASKS) != 0, (flags & RESPONSE) != 0);
    }

    static boolean isIn(DatagramReader datagram) {
        for (int i = 0; i < datagram.size(); i++) {
            if (datagram.message(i) instanceof Message.Extension(Bytes body) && body.first() == Family.LEGACY) {
                return true;
            }
        }
        return false;
    }

    Message wrap() {
        int flags = (legacyMembers ? LEGACY_MEMBERS : 0) | (asks ? ASKS : 0) | (isResponse ? RESPONSE : 0);
        return new Message.Extension(Bytes.of(new byte[] {Family.LEGACY, (byte) flags}));
    }
}
