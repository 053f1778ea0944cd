package io.murmur.sidecar.feature.watch;

import io.murmur.protocol.event.EventRing;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes that wake a watch, as prefixes of their subjects. The subject of an entry is its scope and its key.
 * Members have one subject, and events another.
 */
public record Interest(List<byte[]> prefixes) {
    static final Interest NONE = new Interest(List.of());
    static final Interest MEMBERS = new Interest(List.of(new byte[] {-1}));
    public static final Interest EVENTS = new Interest(List.of(new byte[] {-2}));

    public static Interest inKeys(Scope scope, List<byte[]> prefixes) {
        return new Interest(prefixes.stream().map(key -> subject(scope, key)).toList());
    }

    Interest and(Interest other) {
        return new Interest(
                Stream.concat(prefixes.stream(), other.prefixes.stream()).toList());
    }

    /** @param entry null for a change of a member */
    static List<byte[]> subjectsOf(@Nullable Entry entry) {
        if (entry == null) {
            return MEMBERS.prefixes;
        }
        byte[] own = subject(entry.scope(), entry.keyBytes());
        return EventRing.isEvent(entry) ? List.of(own, EVENTS.prefixes.getFirst()) : List.of(own);
    }

    @SuppressWarnings("EnumOrdinal") // subjects never leave the process
    private static byte[] subject(Scope scope, byte[] key) {
        return ByteBuffer.allocate(1 + key.length)
                .put((byte) scope.ordinal())
                .put(key)
                .array();
    }
}
