package io.murmur.hierarchical.tree.wire;

import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Family;
import java.nio.ByteBuffer;

/**
 * The digest of a leader's view of the tree, which precedes a heartbeat in its datagram. It is encoded as a ReportAck with
 * a further flag and field.
 */
public final class TreeDigest {
    /** Stands for no digest. */
    public static final int NONE = 0;

    private static final int FLAG = 0x10;
    private static final int BYTES = 2 + Integer.BYTES;

    private TreeDigest() {}

    /** Shortens the digest of a chain. The result is never {@link #NONE}. */
    public static int of(long chainDigest) {
        return Long.hashCode(chainDigest) | 1;
    }

    /** Appends a digest if that leaves {@code reservedBytes} in the datagram. */
    public static void append(int digest, int reservedBytes, DatagramWriter datagram) {
        boolean fits = datagram.remaining() - reservedBytes >= TreeCodec.EXTENSION_BYTES + BYTES;
        ByteBuffer body = fits ? datagram.extension(BYTES) : null;
        if (body != null) {
            body.put((byte) Family.REPORT_ACK).put((byte) FLAG).putInt(digest);
        }
    }

    /** Returns the digest in a message of the family {@link Family#REPORT_ACK}, or {@link #NONE}. */
    public static int read(DatagramReader datagram, int index) {
        int at = datagram.bodyOffset(index);
        boolean present = datagram.bodyLength(index) >= BYTES && (datagram.bytes()[at + 1] & FLAG) != 0;
        return present ? ByteBuffer.wrap(datagram.bytes()).getInt(at + 2) : NONE;
    }
}
