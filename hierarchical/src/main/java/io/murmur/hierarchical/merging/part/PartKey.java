package io.murmur.hierarchical.merging.part;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Codec for the keys of parts, which have scope {@code swarm}.
 *
 * <pre>
 * marker       0, 3, murmur/; or an {@link OwnedKey} whose name starts with murmur/part/
 * kind         1 byte
 * name length  1 byte
 * name         UTF-8
 * rest         depends on the kind
 * </pre>
 * Any member may write a key with the first marker. Only counters have owned parts.
 */
public final class PartKey {
    /** The maximum length of a name, in bytes of UTF-8. */
    public static final int NAME_BYTES_MAX = 128;

    private static final String MARKER = "\0\3" + OwnedName.RESERVED;
    private static final String OWNED = OwnedName.RESERVED + "part/";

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

    /** Returns the key of a part that any member may write or delete. */
    public static byte[] of(ValueKind kind, String name, byte[] rest) {
        return encode(MARKER, kind, name, rest);
    }

    /** Returns the name, for {@link OwnedKey#of}, of a part that only its owner may write or delete. */
    public static byte[] ownedName(ValueKind kind, String name, byte[] rest) {
        return encode(OWNED, kind, name, rest);
    }

    private static byte[] encode(String marker, ValueKind kind, String name, byte[] rest) {
        if (!isName(name)) {
            throw new IllegalArgumentException("invalid name: " + name);
        }
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(marker.length() + 2 + text.length + rest.length)
                .put(marker.getBytes(StandardCharsets.US_ASCII))
                .put(kind.code())
                .put((byte) text.length)
                .put(text)
                .put(rest)
                .array();
    }

    /** Returns whether an entry has the scope and the marker of a part. It may be malformed, or a tombstone. */
    public static boolean isPart(Entry entry) {
        return entry.scope() == Scope.SWARM && kindAt(entry.keyBytes()) >= 0;
    }

    /** Returns whether a key has the marker of a part. */
    public static boolean isPart(byte[] key) {
        return kindAt(key) >= 0;
    }

    /** Returns the offset after the marker, or -1 if there is no marker. */
    static int kindAt(byte[] key) {
        return OwnedKey.isOwned(key) ? after(key, OwnedKey.PREFIX_BYTES, OWNED) : after(key, 0, MARKER);
    }

    private static int after(byte[] key, int from, String marker) {
        for (int i = 0; i < marker.length(); i++) {
            if (from + i >= key.length || key[from + i] != marker.charAt(i)) {
                return -1;
            }
        }
        return from + marker.length();
    }
}
