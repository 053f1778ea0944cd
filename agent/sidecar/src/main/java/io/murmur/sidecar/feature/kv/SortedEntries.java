package io.murmur.sidecar.feature.kv;

import io.murmur.crdt.part.ByteTree;
import io.murmur.protocol.state.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A persistent set of entries in key order. The tree holds blocks of entries, because a node and a copy of the key for
 * each entry would take ten times the memory.
 */
record SortedEntries(@Nullable ByteTree<Block> blocks) {
    static final Comparator<Entry> BY_KEY = Comparator.comparing(Entry::keyBytes, Arrays::compareUnsigned);
    static final SortedEntries NONE = new SortedEntries(null).with(new byte[0], List.of());

    private static final int BLOCK_MAX = 128;
    private static final int BLOCK_MIN = 32;

    /** The entries from the key {@code start} up to the start of the next block. */
    @SuppressWarnings("ArrayRecordComponent") // shared with the tree, and never compared
    record Block(byte[] start, List<Entry> entries) {}

    /** Returns this set with an entry in place of any other of its key, or else without that key. */
    SortedEntries with(Entry entry, boolean present) {
        Block block = blockOf(entry.keyBytes());
        List<Entry> entries = new ArrayList<>(block.entries);
        int at = Collections.binarySearch(entries, entry, BY_KEY);
        if (at >= 0) {
            entries.remove(at);
        }
        if (present) {
            entries.add(at < 0 ? -at - 1 : at, entry);
        }
        Block next = entries.size() < BLOCK_MIN ? after(block).orElse(null) : null;
        if (next == null) {
            return with(block.start, entries);
        }
        entries.addAll(next.entries);
        return new SortedEntries(ByteTree.with(blocks, next.start, null)).with(block.start, entries);
    }

    private SortedEntries with(byte[] start, List<Entry> entries) {
        if (entries.size() <= BLOCK_MAX) {
            return new SortedEntries(ByteTree.with(blocks, start, new Block(start, List.copyOf(entries))));
        }
        int half = entries.size() / 2;
        return with(start, entries.subList(0, half))
                .with(entries.get(half).keyBytes(), entries.subList(half, entries.size()));
    }

    /** Streams the entries whose keys are not below a key. */
    Stream<Entry> from(byte[] key) {
        return Stream.iterate(Optional.of(blockOf(key)), Optional::isPresent, block -> block.flatMap(this::after))
                .flatMap(block -> block.orElseThrow().entries.stream())
                .dropWhile(entry -> Arrays.compareUnsigned(entry.keyBytes(), key) < 0);
    }

    private Block blockOf(byte[] key) {
        return Objects.requireNonNull(ByteTree.floor(blocks, key));
    }

    private Optional<Block> after(Block block) {
        return ByteTree.values(blocks, block.start, 1).stream().findFirst();
    }
}
