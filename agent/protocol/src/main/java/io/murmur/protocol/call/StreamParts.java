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
 * <p>Each hop of a stream has the same flow control: the sender stops once the {@link #cost} of its parts without
 * credit reaches {@link #WINDOW}, and the receiver gives credit when it has passed on half of that.
 */
public final class StreamParts {
    public static final int WINDOW = 16 << 10;

    /** Also bounds the number of parts in a window. */
    private static final int PART_COST = 64;

    /** The first byte of a segment that holds parts. Any other segment is the last, and starts with an outcome. */
    static final int MORE = 0x80;

    private final RecordWriter buffer = new RecordWriter();
    private final boolean joined;

    /** The cost of the parts. */
    int cost;

    /** @param joined whether the caller takes one response, so that the parts need no boundaries */
    StreamParts(boolean joined) {
        this.joined = joined;
    }

    public static int cost(Bytes part) {
        return PART_COST + part.length();
    }

    void add(Bytes part) {
        if (joined) {
            buffer.bytes(part);
        } else {
            (cost == 0 ? buffer.u8(MORE) : buffer).u32(part.length()).bytes(part);
            cost += cost(part);
        }
    }

    int length() {
        return buffer.length();
    }

    Bytes toBytes() {
        return buffer.toBytes();
    }

    /** Returns the parts of a segment, or null if it is malformed or exceeds the window. */
    static @Nullable List<Bytes> read(Bytes segment) {
        RecordReader from = new RecordReader(segment);
        from.check(from.u8() == MORE);
        List<Bytes> parts = new ArrayList<>(1);
        for (int cost = 0; from.remaining() > 0 && cost < WINDOW; cost += cost(parts.getLast())) {
            int length = from.u32();
            if (length < 0 || length > CallRequest.BODY_BYTES_MAX) {
                return null;
            }
            parts.add(from.bytes(length));
        }
        return from.isComplete() ? parts : null;
    }
}
