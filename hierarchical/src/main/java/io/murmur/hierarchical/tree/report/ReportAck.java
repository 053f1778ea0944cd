package io.murmur.hierarchical.tree.report;

import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Family;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The message that requests or acknowledges a report's receipt: the family and one byte of flags. Unknown flags and
 * further bytes are ignored, so that later releases can extend it.
 *
 * @param asks whether the sender needs a response
 */
record ReportAck(boolean asks, boolean isResponse) {
    static final int BYTES = 2;

    private static final int ASKS = 2;
    private static final int RESPONSE = 4;

    /** Returns null if the body is malformed. */
    static @Nullable ReportAck read(DatagramReader datagram, int index) {
        if (datagram.bodyLength(index) < BYTES) {
            return null;
        }
        int flags = datagram.bytes()[datagram.bodyOffset(index) + 1];
        return new ReportAck((flags & ASKS) != 0, (flags & RESPONSE) != 0);
    }

    /** Fills a body of {@value #BYTES} bytes, unless the datagram had no room for one. */
    void write(@Nullable ByteBuffer body) {
        int flags = (asks ? ASKS : 0) | (isResponse ? RESPONSE : 0);
        if (body != null) {
            body.put((byte) Family.REPORT_ACK).put((byte) flags);
        }
    }
}
