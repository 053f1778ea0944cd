package io.murmur.hierarchical.tree.wire;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * The trace context of the gather, lookup or count that a datagram requests. It is sent as a Part of a gather with the
 * number 0, which no call awaits.
 *
 * @param spans how many spans the receiver may record, with all agents that it asks in turn
 */
public record RequestTrace(CreationContext context, int spans) {
    /** The spans of one trace. */
    public static final int SPANS_MAX = 1_800;

    private static final int PART = 3;
    private static final int BODY_BYTES = CreationContext.BYTES + Short.BYTES;
    private static final Bytes HEADER = new RecordWriter()
            .u8(Family.GATHER)
            .u8(PART)
            .u64(0)
            .u8(0)
            .u8(1)
            .u16(BODY_BYTES)
            .toBytes();

    /** Appends this to a datagram that has its request, unless it does not fit. */
    public void appendTo(DatagramWriter datagram) {
        var _ = datagram.extension(encode());
    }

    public Bytes encode() {
        return context.write(new RecordWriter().bytes(HEADER)).u16(spans).toBytes();
    }

    /** Returns the context in a datagram, or null if it has no valid one. */
    public static @Nullable RequestTrace in(DatagramReader datagram) {
        int last = datagram.size() - 1;
        return last > 0
                        && datagram.kind(last) == DatagramLayout.EXTENSION
                        && datagram.bodyLength(last) == HEADER.length() + BODY_BYTES
                ? read(datagram.body(last))
                : null;
    }

    /** Decodes a message, or returns null if it is no valid context. */
    public static @Nullable RequestTrace read(Bytes message) {
        if (message.length() != HEADER.length() + BODY_BYTES
                || !message.part(0, HEADER.length()).equals(HEADER)) {
            return null;
        }
        RecordReader from = new RecordReader(message.part(HEADER.length(), BODY_BYTES));
        CreationContext context = CreationContext.read(from);
        int spans = Math.min(from.u16(), SPANS_MAX);
        return context == null || spans == 0 ? null : new RequestTrace(context, spans);
    }
}
