package io.murmur.crdt.part;

import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable index of the parts in a state, by kind, name and element. The state is ordered by key hash, so a lookup
 * there would take a full scan. Malformed parts are left out.
 */
public final class Parts {
    /** The index of an empty state. */
    public static final Parts NONE = new Parts(Trie.empty(), null, null);

    /** The entries that were indexed. */
    private final Trie<Entry> source;

    /** By kind, name, element and trie position. */
    private final @Nullable ByteTree<ByteTree<ByteTree<ByteTree<Entry>>>> kinds;

    /** One entry of each element with several parts, and of each maximum or minimum with several numbers. */
    private final @Nullable ByteTree<Entry> contested;

    private Parts(
            Trie<Entry> source,
            @Nullable ByteTree<ByteTree<ByteTree<ByteTree<Entry>>>> kinds,
            @Nullable ByteTree<Entry> contested) {
        this.source = source;
        this.kinds = kinds;
        this.contested = contested;
    }

    /** Returns the index of another state. The cost is proportional to the difference between the two. */
    @SuppressWarnings("ReferenceEquality") // tries are immutable
    public Parts after(State state) {
        Trie<Entry> next = state.marked();
        if (next == source) {
            return this;
        }
        List<Entry> gone = new ArrayList<>();
        List<Entry> added = new ArrayList<>();
        next.forEachMissing(source, gone::add);
        source.forEachMissing(next, added::add);
        Parts parts = new Parts(next, kinds, contested);
        for (Entry entry : gone) {
            parts = parts.with(entry, false);
        }
        for (Entry entry : added) {
            parts = parts.with(entry, true);
        }
        return parts;
    }

    private Parts with(Entry entry, boolean present) {
        Part part = Part.read(entry);
        if (part == null) {
            return this;
        }
        ValueKind kind = part.kind();
        byte[] element = part.element().toArray();
        byte[] position = entry.key().toArray();
        ByteTree<ByteTree<Entry>> elements = elementsOf(kind, part.name());
        ByteTree<Entry> entries = ByteTree.with(ByteTree.get(elements, element), position, present ? entry : null);
        elements = ByteTree.with(elements, element, entries);
        ByteTree<ByteTree<ByteTree<Entry>>> names = ByteTree.with(namesOf(kind), utf8(part.name()), elements);
        ByteTree<Entry> marks = contested;
        if (kind != ValueKind.COUNTER) {
            boolean several = (kind.isTagged() ? ByteTree.size(entries) : ByteTree.size(elements)) > 1;
            byte[] key = PartKey.of(kind, part.name(), kind.isTagged() ? element : new byte[0]);
            marks = ByteTree.with(marks, key, several ? entry : null);
        }
        return new Parts(source, ByteTree.with(kinds, new byte[] {kind.code()}, names), marks);
    }

    /** Returns the number of values of a kind. */
    public int count(ValueKind kind) {
        return ByteTree.size(namesOf(kind));
    }

    /** Returns up to {@code max} names of a kind in the order of their bytes, starting after a name. */
    public List<String> names(ValueKind kind, @Nullable String after, int max) {
        return ByteTree.values(namesOf(kind), after == null ? null : utf8(after), max).stream()
                .map(elements -> decoded(elements.first().first()).name())
                .toList();
    }

    /**
     * Returns the kind that has taken a name, or null if the name is free or already has the wanted kind. If two sides
     * of a partition gave one name two kinds, both values therefore stay usable.
     */
    public @Nullable ValueKind otherKind(ValueKind wanted, String name) {
        if (elementsOf(wanted, name) != null) {
            return null;
        }
        for (ValueKind kind : ValueKind.values()) {
            if (elementsOf(kind, name) != null) {
                return kind;
            }
        }
        return null;
    }

    /** Returns the number of distinct elements of a value. */
    public int size(ValueKind kind, String name) {
        return ByteTree.size(elementsOf(kind, name));
    }

    /** Returns an object that stays the same until a part of a value changes, or null if the value has no part. */
    public @Nullable Object revision(ValueKind kind, String name) {
        return elementsOf(kind, name);
    }

    /** Returns all parts of a value, in the order of their elements. */
    public List<Part> all(ValueKind kind, String name) {
        return page(kind, name, null, Integer.MAX_VALUE).stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the parts of one element. */
    public List<Part> of(ValueKind kind, String name, Bytes element) {
        return decoded(ByteTree.get(elementsOf(kind, name), element.toArray()));
    }

    /** Returns the parts of up to {@code max} elements in the order of their bytes, starting after an element. */
    public List<List<Part>> page(ValueKind kind, String name, @Nullable Bytes after, int max) {
        return ByteTree.values(elementsOf(kind, name), after == null ? null : after.toArray(), max).stream()
                .map(Parts::decoded)
                .toList();
    }

    /** Returns the part with the value of a maximum or a minimum, or null if it has none. */
    public @Nullable Part extreme(ValueKind kind, String name) {
        ByteTree<ByteTree<Entry>> numbers = elementsOf(kind, name);
        return numbers == null ? null : decoded((kind == ValueKind.MAXIMUM ? numbers.last() : numbers.first()).first());
    }

    /** Returns the parts of each element that has several, and of each maximum or minimum that has several. */
    public Stream<List<Part>> contested() {
        return ByteTree.values(contested).stream()
                .map(Parts::decoded)
                .map(part -> part.kind().isTagged()
                        ? of(part.kind(), part.name(), part.element())
                        : all(part.kind(), part.name()));
    }

    private @Nullable ByteTree<ByteTree<ByteTree<Entry>>> namesOf(ValueKind kind) {
        return ByteTree.get(kinds, new byte[] {kind.code()});
    }

    private @Nullable ByteTree<ByteTree<Entry>> elementsOf(ValueKind kind, String name) {
        return ByteTree.get(namesOf(kind), utf8(name));
    }

    private static List<Part> decoded(@Nullable ByteTree<Entry> entries) {
        return ByteTree.values(entries).stream().map(Parts::decoded).toList();
    }

    private static Part decoded(Entry indexed) {
        return Objects.requireNonNull(Part.read(indexed));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
