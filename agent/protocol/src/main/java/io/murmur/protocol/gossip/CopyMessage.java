package io.murmur.protocol.gossip;

import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/** A message of {@link Family#COPY}. Its numbers are indexes into the list of a {@link CopySource}. */
public sealed interface CopyMessage {
    int REQUEST = 1;
    int RESPONSE = 2;

    /** The entries of a page. A response ends with its page at the latest. */
    int PAGE = 512;

    /** Requests the entries from an index on. */
    record Request(int from) implements CopyMessage {}

    /** Follows the entries up to before {@code end}. It is {@code from} if the source is not ready, or at its send limit. */
    record Response(int from, int end, int total) implements CopyMessage {}

    default Message wrap() {
        RecordWriter body = new RecordWriter().u8(Family.COPY);
        RecordWriter fields = switch (this) {
            case Request(int from) -> body.u8(REQUEST).u32(from);
            case Response(int from, int end, int total) ->
                body.u8(RESPONSE).u32(from).u32(end).u32(total);
        };
        return new Message.Extension(fields.toBytes());
    }

    /** Returns null if the body is malformed. */
    static @Nullable CopyMessage read(RecordReader body) {
        int kind = body.u8() == Family.COPY ? body.u8() : 0;
        int from = body.u32();
        CopyMessage message = kind == RESPONSE ? new Response(from, body.u32(), body.u32()) : new Request(from);
        return body.isComplete() && from >= 0 && (kind == REQUEST || kind == RESPONSE) ? message : null;
    }
}
