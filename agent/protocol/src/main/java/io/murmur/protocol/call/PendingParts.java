package io.murmur.protocol.call;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a response that a worker has produced, and the callee has not sent yet.
 *
 * <p>Each hop of a stream has the same flow control: the sender stops once the cost of its parts without
 * credit reaches {@link #WINDOW}, and the receiver gives credit when it has passed on half of that.
 */
public final class PendingParts {
    public static final int WINDOW = 16 << 10;

    /** Set in the length of a fragment that continues. */
    private static final int CONTINUES = 1 << 31;

    /** The first byte of a segment that holds parts. Any other segment is the last, and starts with an outcome. */
    static final int MORE = 0x80;

    private final RecordWriter buffer = new RecordWriter();
    private final boolean joined;

    /** The cost of the parts. */
    int cost;

    /** @param joined whether the caller takes one response, so that the parts need no boundaries */
    PendingParts(boolean joined) {
        this.joined = joined;
    }

    void add(StreamPart part) {
        if (joined) {
            buffer.bytes(part.bytes());
        } else {
            (cost == 0 ? buffer.u8(MORE) : buffer)
                    .u32(part.bytes().length() | (part.continues() ? CONTINUES : 0))
                    .bytes(part.bytes());
            cost += part.cost();
        }
    }

    int length() {
        return buffer.length();
    }

    Bytes toBytes() {
        return buffer.toBytes();
    }

    /** Returns the parts of a segment, or null if it is malformed or exceeds the window. */
    static @Nullable List<StreamPart> read(Bytes segment) {
        RecordReader from = new RecordReader(segment);
        from.check(from.u8() == MORE);
        List<StreamPart> parts = new ArrayList<>(1);
        for (int cost = 0;
                from.remaining() > 0 && cost < WINDOW;
                cost += parts.getLast().cost()) {
            int head = from.u32();
            int length = head & ~CONTINUES;
            if (length > CallRequest.BODY_BYTES_MAX) {
                return null;
            }
            parts.add(new StreamPart(from.bytes(length), head != length));
        }
        return from.isComplete() ? parts : null;
    }
}
