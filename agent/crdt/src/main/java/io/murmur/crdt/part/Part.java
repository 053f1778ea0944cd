package io.murmur.crdt.part;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A live entry that belongs to a value that merges.
 *
 * <pre>
 * kind              rest of the key          entry's value
 * set, map          element, tag (8 bytes)   count (1 byte), that many superseded tags; in a map, the field's value
 * maximum, minimum  number (8 bytes)         empty
 * counter           defined by the counter
 * </pre>
 * A number is stored with its sign bit inverted, so that the bytes sort as the numbers do.
 *
 * @param element the rest of the key, without the tag
 */
public record Part(ValueKind kind, String name, Bytes element, Entry entry) {
    /** The maximum length of an element or a field, in bytes of UTF-8. */
    public static final int ELEMENT_BYTES_MAX = 256;

    /** The maximum number of tags that a part supersedes. */
    public static final int SUPERSEDED_MAX = 8;

    /** The maximum length of an entry's value before the value of a map's field, in bytes. */
    public static final int HEADER_BYTES_MAX = 1 + SUPERSEDED_MAX * Long.BYTES;

    /**
     * Decodes an entry. Returns null unless it is a live and well-formed part. Other entries with the marker are still
     * replicated, so that a later release can add a kind.
     */
    public static @Nullable Part read(Entry entry) {
        Part part = entry.kind() == Kind.INLINE ? readKey(entry) : null;
        return part != null && part.hasValidValue() ? part : null;
    }

    /** Decodes only the key, to find what a tombstone deletes. Returns null unless it is well formed. */
    public static @Nullable Part readKey(Entry entry) {
        byte[] key = entry.keyBytes();
        boolean marked = entry.scope() == Scope.SWARM && key.length >= PartKey.NAME_AT && PartKey.isPart(key);
        ValueKind kind = marked ? ValueKind.of(key[PartKey.KIND_AT]) : null;
        if (kind == null) {
            return null;
        }
        int restAt = PartKey.NAME_AT + (key[PartKey.NAME_AT - 1] & 0xff);
        int restEnd = key.length - (kind.isTagged() ? Long.BYTES : 0);
        String name = restAt > restEnd ? null : text(Arrays.copyOfRange(key, PartKey.NAME_AT, restAt));
        if (name == null || !PartKey.isName(name)) {
            return null;
        }
        Part part = new Part(kind, name, Bytes.copyOf(key, restAt, restEnd - restAt), entry);
        return part.hasValidElement() ? part : null;
    }

    private static @Nullable String text(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8)) ? text : null;
    }

    private boolean hasValidElement() {
        if (!kind.isTagged()) {
            return kind == ValueKind.COUNTER || element.length() == Long.BYTES;
        }
        String text = text(element.toArray());
        return text != null && isElement(text);
    }

    private boolean hasValidValue() {
        if (!kind.isTagged()) {
            return kind == ValueKind.COUNTER || entry.valueLength() == 0;
        }
        byte[] value = entry.value();
        if (value.length == 0 || (value[0] & 0xff) > SUPERSEDED_MAX) {
            return false;
        }
        return kind == ValueKind.SET ? value.length == headerBytes(value) : value.length >= headerBytes(value);
    }

    private static int headerBytes(byte[] value) {
        return 1 + value[0] * Long.BYTES;
    }

    /** Returns whether a text is a valid element of a set, or field of a map. */
    public static boolean isElement(String text) {
        return PartKey.isText(text, ELEMENT_BYTES_MAX);
    }

    /** Returns the key of a part of a set or a map. */
    public static Bytes key(ValueKind kind, String name, String element, long tag) {
        byte[] text = element.getBytes(StandardCharsets.UTF_8);
        byte[] rest = ByteBuffer.allocate(text.length + Long.BYTES)
                .put(text)
                .putLong(tag)
                .array();
        return Bytes.of(PartKey.of(kind, name, rest));
    }

    /** Returns the key of a part of a maximum or a minimum. */
    public static Bytes key(ValueKind kind, String name, long number) {
        byte[] rest =
                ByteBuffer.allocate(Long.BYTES).putLong(number ^ Long.MIN_VALUE).array();
        return Bytes.of(PartKey.of(kind, name, rest));
    }

    /** Returns the entry's value for a part of a set or a map. */
    public static Bytes encode(List<Long> superseded, Bytes value) {
        ByteBuffer bytes = ByteBuffer.allocate(1 + superseded.size() * Long.BYTES + value.length());
        bytes.put((byte) superseded.size());
        superseded.forEach(bytes::putLong);
        return Bytes.of(bytes.put(value.toArray()).array());
    }

    /** Returns the element of a set, or the field of a map. */
    public String text() {
        return element.text();
    }

    /** Returns the random number that identifies this write to a set or a map. */
    public long tag() {
        return ByteBuffer.wrap(entry.keyBytes()).getLong(entry.keyLength() - Long.BYTES);
    }

    /** Returns the tags of the earlier writes to the element that this one replaces. */
    public List<Long> superseded() {
        ByteBuffer bytes = ByteBuffer.wrap(entry.value());
        List<Long> tags = new ArrayList<>();
        for (int count = bytes.get(); count > 0; count--) {
            tags.add(bytes.getLong());
        }
        return tags;
    }

    /** Returns the value of a map's field. */
    public Bytes value() {
        byte[] value = entry.value();
        return Bytes.copyOf(value, headerBytes(value), value.length - headerBytes(value));
    }

    /** Returns the number of a maximum or a minimum. */
    public long number() {
        return ByteBuffer.wrap(element.toArray()).getLong() ^ Long.MIN_VALUE;
    }
}
