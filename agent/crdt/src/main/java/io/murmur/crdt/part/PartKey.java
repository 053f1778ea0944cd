package io.murmur.crdt.part;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Codec for the keys of parts, which have scope {@code swarm}. Any member may write or delete them.
 *
 * <pre>
 *  0  marker       0, 3, murmur/
 *  9  kind         1 byte
 * 10  name length  1 byte
 * 11  name         UTF-8
 *     rest         depends on the kind
 * </pre>
 */
public final class PartKey {
    /** The maximum length of a name, in bytes of UTF-8. */
    public static final int NAME_BYTES_MAX = 128;

    static final int KIND_AT = 9;
    static final int NAME_AT = KIND_AT + 2;

    /** Long enough not to be the start of an application's binary key. */
    private static final String MARKER = "\0\3" + OwnedName.RESERVED;

    private PartKey() {}

    /** Returns whether a text is a valid name: 1 to {@value #NAME_BYTES_MAX} bytes, without control characters. */
    public static boolean isName(String name) {
        return isText(name, NAME_BYTES_MAX) && name.chars().noneMatch(Character::isISOControl);
    }

    /** Returns whether a text can be encoded as 1 to {@code bytesMax} bytes of UTF-8. */
    static boolean isText(String text, int bytesMax) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return bytes.length > 0 && bytes.length <= bytesMax && text.equals(new String(bytes, StandardCharsets.UTF_8));
    }

    /** Returns the key of a part. */
    public static byte[] of(ValueKind kind, String name, byte[] rest) {
        if (!isName(name)) {
            throw new IllegalArgumentException("invalid name: " + name);
        }
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(NAME_AT + text.length + rest.length)
                .put(MARKER.getBytes(StandardCharsets.US_ASCII))
                .put(kind.code())
                .put((byte) text.length)
                .put(text)
                .put(rest)
                .array();
    }

    /** Returns whether an entry has the scope and the marker of a part. It may be malformed, or a tombstone. */
    public static boolean isPart(Entry entry) {
        return entry.scope() == Scope.SWARM && entry.keyLength() >= KIND_AT && isPart(entry.keyBytes());
    }

    /** Returns whether a key has the marker of a part. */
    public static boolean isPart(byte[] key) {
        int at = 0;
        while (at < KIND_AT && at < key.length && key[at] == MARKER.charAt(at)) {
            at++;
        }
        return at == KIND_AT;
    }
}
