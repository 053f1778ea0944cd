package io.murmur.protocol.wire;

import io.murmur.protocol.state.Entry;

/**
 * Says that an entry in its datagram has an expiry record, which travels in another. That one may be lost, and the
 * entry alone looks permanent.
 */
public final class ExpiryMark {
    private static final int BODY_BYTES = 1 + Long.BYTES;

    /** The length of the message. */
    public static final int BYTES = 3 + BODY_BYTES;

    private ExpiryMark() {}

    public static Message of(Entry entry) {
        return new Message.Extension(
                new RecordWriter().u8(Family.EXPIRY).u64(entry.key().prefix()).toBytes());
    }

    /** Returns whether a datagram has the mark of an entry. */
    public static boolean isIn(DatagramReader datagram, Entry entry) {
        for (int i = 0; i < datagram.size(); i++) {
            if (datagram.family(i) == Family.EXPIRY
                    && datagram.bodyLength(i) == BODY_BYTES
                    && DatagramLayout.u64(datagram.bytes(), datagram.bodyOffset(i) + 1)
                            == entry.key().prefix()) {
                return true;
            }
        }
        return false;
    }
}
