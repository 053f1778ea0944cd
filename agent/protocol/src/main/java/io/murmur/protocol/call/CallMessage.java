package io.murmur.protocol.call;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/** The messages of calls, and their codec. */
sealed interface CallMessage {
    /** The first 64 bits of the content hash in messages that every release parses. */
    long MARK = Family.CALL_MARK;

    /** A fragment with its header fills the smallest datagram. */
    int FRAGMENT_BYTES = 1_056;

    int SLOTS_MAX = 1_024;

    /** The longest encoding of a request or a segment. */
    int TOTAL_MAX = CallRequest.BODY_BYTES_MAX + PendingParts.WINDOW;

    /** Set in the slot's field if a segment's number follows the sequence number. */
    int STREAMS = 0x8000;

    /**
     * Identifies one call at one callee. A slot has one call at a time, and a higher sequence number ends the earlier
     * one. So the callee detects duplicates by remembering one number for each slot.
     *
     * @param session chosen by the callee, which never uses it again
     * @param segment that of a streamed response, from 1; 0 if the caller takes one response
     */
    record CallId(long session, int slot, long sequence, int segment) {
        boolean streams() {
            return segment > 0;
        }

        CallId next() {
            return new CallId(session, slot, sequence, segment + 1);
        }

        int fragmentBytes() {
            return streams() ? FRAGMENT_BYTES - Integer.BYTES : FRAGMENT_BYTES;
        }
    }

    /** Asks for a session. It is sent as a Fetch, to which a release without calls responds with an empty Chunk. */
    record Open(long token, long callee, boolean extended) implements CallMessage {}

    /**
     * The response to Open. The session is 0 if the callee has too many callers.
     *
     * @param extended whether both agents know {@link CallMetadata} and notes, which the session's calls then carry
     */
    record Opened(long token, long session, boolean extended) implements CallMessage {}

    /** The callee does not know the session. */
    record Reset(long session) implements CallMessage {}

    /** The messages about one call. */
    sealed interface About extends CallMessage {
        CallId id();

        boolean fromCaller();
    }

    /** A fragment of the request or the response, whose encoding has {@code total} bytes. */
    record Fragment(CallId id, boolean fromCaller, int total, int index, Bytes bytes) implements About {}

    /** Asks for fragment {@code first + i} for each bit i. */
    record Want(CallId id, boolean fromCaller, int first, long bits) implements About {}

    /** The caller asks how the call stands. The callee responds that it is working. */
    record Poll(CallId id, boolean fromCaller) implements About {}

    /** The caller needs the call no longer. The callee responds that it has dropped it. */
    record Close(CallId id, boolean fromCaller) implements About {}

    static Hash name(long token, long agent) {
        return Hash.of(MARK, token, agent, 0);
    }

    default Message wrap() {
        RecordWriter to = new RecordWriter().u8(Family.CALL);
        switch (this) {
            case Open(long token, long callee, boolean extended) -> {
                return new Message.Fetch(Hash.of(MARK, token, callee, extended ? 1 : 0), 0);
            }
            case Opened(long token, long session, boolean extended) ->
                to.u8(extended ? 3 : 1).u64(token).u64(session);
            case Reset(long session) -> to.u8(2).u64(session);
            case Fragment fragment ->
                head(to, 4, fragment).u32(fragment.total).u16(fragment.index).bytes(fragment.bytes);
            case Want want -> head(to, 6, want).u16(want.first).u64(want.bits);
            case Poll poll -> head(to, 8, poll);
            case Close close -> head(to, 10, close);
        }
        return new Message.Extension(to.toBytes());
    }

    private static RecordWriter head(RecordWriter to, int kind, About message) {
        CallId id = message.id();
        to.u8(message.fromCaller() ? kind : kind + 1).u64(id.session);
        return id.streams()
                ? to.u16(id.slot | STREAMS).u64(id.sequence).u32(id.segment)
                : to.u16(id.slot).u64(id.sequence);
    }

    /** Decodes the body of an extension, or returns null if it is malformed. */
    static @Nullable CallMessage read(RecordReader from) {
        from.check(from.u8() == Family.CALL);
        int kind = from.u8();
        boolean fromCaller = kind % 2 == 0;
        CallMessage message = switch (kind) {
            case 1, 3 -> new Opened(from.u64(), from.u64(), kind == 3);
            case 2 -> new Reset(from.u64());
            case 4, 5 -> fragment(id(from), fromCaller, from);
            case 6, 7 -> new Want(id(from), fromCaller, from.u16(), from.u64());
            case 8, 9 -> new Poll(id(from), fromCaller);
            case 10, 11 -> new Close(id(from), fromCaller);
            default -> null;
        };
        return from.isComplete() ? message : null;
    }

    private static CallId id(RecordReader from) {
        long session = from.u64();
        int slot = from.u16();
        CallId id = new CallId(session, slot & ~STREAMS, from.u64(), slot < STREAMS ? 0 : from.u32());
        from.check(id.slot < SLOTS_MAX && (slot < STREAMS || id.streams()));
        return id;
    }

    private static Fragment fragment(CallId id, boolean fromCaller, RecordReader from) {
        int total = from.u32();
        int index = from.u16();
        int offset = index * id.fragmentBytes();
        from.check(total > offset && total <= TOTAL_MAX);
        return new Fragment(id, fromCaller, total, index, from.bytes(Math.min(id.fragmentBytes(), total - offset)));
    }
}
