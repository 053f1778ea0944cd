package io.murmur.hierarchical.query.facts;

import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The values that one agent reports, by name: the value of its {@link FactNames#READINGS} entry. Immutable.
 */
public final class Readings {
    /** The maximum number of names under which one agent reports. */
    public static final int NAMES_MAX = 16;

    public static final Readings NONE = new Readings(Collections.emptySortedMap());

    private static final int FORMAT = 1;
    private static final int NAME_BYTES_MAX = 48;
    /** What invalid UTF-8 decodes to. */
    private static final int REPLACEMENT = 0xFFFD;

    private final SortedMap<String, Reading> byName;

    private Readings(SortedMap<String, Reading> byName) {
        this.byName = byName;
    }

    /** Returns whether a text can name a reading, and so an aggregate. */
    public static boolean isName(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return utf8.length > 0
                && utf8.length <= NAME_BYTES_MAX
                && text.codePoints()
                        .noneMatch(c -> Character.isISOControl(c)
                                || Character.getType(c) == Character.SURROGATE
                                || c == REPLACEMENT);
    }

    /**
     * Returns a name.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static String requireName(String text) {
        if (!isName(text)) {
            throw new IllegalArgumentException(
                    "a name must have 1 to " + NAME_BYTES_MAX + " bytes of UTF-8, and no control character");
        }
        return text;
    }

    /** Decodes an entry's value. A malformed one has no readings. */
    public static Readings decode(Bytes value) {
        SortedMap<String, Reading> byName = new TreeMap<>();
        RecordReader from = RecordReader.ofFormat(FORMAT, value);
        int count = from.u8();
        from.check(count <= NAMES_MAX);
        for (int i = 0; i < count; i++) {
            String name = from.text(NAME_BYTES_MAX);
            from.check(isName(name) && !byName.containsKey(name));
            byName.put(name, Reading.read(from));
        }
        return from.isComplete() ? new Readings(byName) : NONE;
    }

    public Bytes encode() {
        RecordWriter to = new RecordWriter().u8(FORMAT).u8(byName.size());
        byName.forEach((name, reading) -> reading.write(to.text(name)));
        return to.toBytes();
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    public SortedMap<String, Reading> byName() {
        return Collections.unmodifiableSortedMap(byName);
    }

    public @Nullable Reading get(String name) {
        return byName.get(name);
    }

    /** Returns whether {@link #with} can add or replace a name. */
    public boolean hasRoomFor(String name) {
        return byName.size() < NAMES_MAX || byName.containsKey(name);
    }

    /**
     * Adds or replaces a reading.
     *
     * @throws IllegalArgumentException if the name is invalid, or there is no room for it
     */
    public Readings with(String name, Reading reading) {
        if (!hasRoomFor(requireName(name))) {
            throw new IllegalArgumentException("an agent reports at most " + NAMES_MAX + " values; withdraw one first");
        }
        SortedMap<String, Reading> next = new TreeMap<>(byName);
        next.put(name, reading);
        return new Readings(next);
    }

    public Readings without(String name) {
        SortedMap<String, Reading> next = new TreeMap<>(byName);
        next.remove(name);
        return new Readings(next);
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Readings other && byName.equals(other.byName);
    }

    @Override
    public int hashCode() {
        return byName.hashCode();
    }

    @Override
    public String toString() {
        return byName.toString();
    }
}
