package io.murmur.hierarchical.query.aggregate;

import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The keys of an aggregate's entries: the bytes 0 and 4, a code, and its name. Any member may write them. */
public enum AggregateKey {
    DEFINITION(1),
    /** The result that the leader of the swarm publishes. */
    RESULT(2);

    private static final int MARKER = 4;
    private static final int NAME_AT = 3;

    private final int code;

    AggregateKey(int code) {
        this.code = code;
    }

    public Bytes of(String name) {
        return new RecordWriter()
                .u8(0)
                .u8(MARKER)
                .u8(code)
                .bytes(Bytes.utf8(name))
                .toBytes();
    }

    /** Returns whether a key has the form of an aggregate's key. */
    public static boolean matches(byte[] key) {
        return key.length > NAME_AT
                && key[0] == 0
                && key[1] == MARKER
                && (key[2] == DEFINITION.code || key[2] == RESULT.code);
    }

    /** Returns the aggregate's name if an entry has such a key and a value, and otherwise null. */
    public @Nullable String nameIn(Entry entry) {
        byte[] key = entry.keyBytes();
        if (key.length <= NAME_AT || key[0] != 0 || key[1] != MARKER || key[2] != code) {
            return null;
        }
        String name = new String(key, NAME_AT, key.length - NAME_AT, StandardCharsets.UTF_8);
        return entry.scope() == Scope.SWARM && entry.kind() == Kind.INLINE && Readings.isName(name) ? name : null;
    }
}
