package io.murmur.crdt.counter;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.PartKey;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * The part that says when a counter expires. It has one key, so that an extension leaves no tombstone.
 *
 * <pre>
 * rest of the key  4
 * value            the time (u64), in Unix milliseconds
 * </pre>
 */
public final class Deadline {
    private static final Bytes ELEMENT = new RecordWriter().u8(4).toBytes();

    private Deadline() {}

    /** Returns the time in a part, or 0 unless it is a well-formed deadline. */
    public static long millis(@Nullable Part part) {
        if (part == null || part.kind() != ValueKind.COUNTER || !part.element().equals(ELEMENT)) {
            return 0;
        }
        RecordReader value = new RecordReader(Bytes.of(part.entry().value()));
        long millis = value.u64();
        return value.isComplete() ? Math.max(millis, 0) : 0;
    }

    /** Returns the deadline of a counter, or 0 if it has none. */
    static long millis(Parts parts, String name) {
        var found = parts.of(ValueKind.COUNTER, name, ELEMENT);
        return found.isEmpty() ? 0 : millis(found.getFirst());
    }

    static Bytes key(String name) {
        return Bytes.of(PartKey.of(ValueKind.COUNTER, name, ELEMENT.toArray()));
    }

    static EntryDraft draft(String name, long millis) {
        return new EntryDraft(
                key(name), new EntryDraft.Value(new RecordWriter().u64(millis).toBytes()), Scope.SWARM);
    }
}
