package io.murmur.sidecar.feature.kv;

import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.host.node.Scan;
import io.murmur.sidecar.host.node.View;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The agent's entries in key order; the state is ordered by key hash. The first reader builds the index, so an agent
 * that never lists pays nothing. Each later one applies the changes since. Thread-safe.
 */
public final class KeyIndex implements Feature {
    private final Supplier<View> views;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable Snapshot last;

    /** Each category is sorted by itself, so that a reader passes over no entries of the others. */
    private enum Category {
        ORDINARY,
        RESERVED,
        DELETED
    }

    private record Section(Scope scope, Category category) {
        static Section of(Entry entry) {
            return new Section(
                    entry.scope(),
                    entry.isTombstone()
                            ? Category.DELETED
                            : Entries.isReserved(entry) ? Category.RESERVED : Category.ORDINARY);
        }
    }

    public KeyIndex(Supplier<View> views) {
        this.views = views;
    }

    /** Returns the index of the current view. Blocks while another thread updates it. */
    public Snapshot current() {
        lock.lock();
        try {
            Snapshot next = new Snapshot(last, views.get());
            last = next;
            return next;
        } finally {
            lock.unlock();
        }
    }

    /** Follows the state between reads, because an old snapshot would keep replaced entries on the heap. */
    @Override
    public void tick() {
        if (last != null && !lock.isLocked()) {
            var _ = current();
        }
    }

    /** The immutable index of one view. */
    public static final class Snapshot {
        private final View view;
        private final Map<Section, SortedEntries> sections;

        private Snapshot(@Nullable Snapshot before, View view) {
            this.view = view;
            this.sections = new HashMap<>(before == null ? Map.of() : before.sections);
            apply(
                    before == null ? Trie.empty() : before.view.state().trie(),
                    view.state().trie());
            apply(
                    before == null ? Trie.empty() : before.view.home().trie(),
                    view.home().trie());
        }

        private void apply(Trie<Entry> before, Trie<Entry> after) {
            Scan scan = new Scan();
            before.forEachChange(after, (old, next) -> {
                if (old != null && (next == null || next.isTombstone() != old.isTombstone())) {
                    set(old, false);
                }
                if (next != null) {
                    set(next, true);
                }
                scan.step();
            });
        }

        private void set(Entry entry, boolean present) {
            Section section = Section.of(entry);
            sections.put(section, entries(section).with(entry, present));
        }

        private SortedEntries entries(Section section) {
            return sections.getOrDefault(section, SortedEntries.NONE);
        }

        public View view() {
            return view;
        }

        /** Returns the first {@code max} visible entries after a key. Reserved ones need a prefix that is not empty. */
        public List<Entry> list(Scope scope, KeyPrefixes prefixes, byte @Nullable [] after, int max) {
            byte[] from = after == null ? new byte[0] : Arrays.copyOf(after, after.length + 1); // the next key
            return (prefixes.isUnfiltered()
                            ? Stream.of(Category.ORDINARY)
                            : Stream.of(Category.RESERVED, Category.ORDINARY))
                    .flatMap(category -> range(new Section(scope, category), prefixes, from)
                            .filter(view::isVisible)
                            .limit(max))
                    .sorted(SortedEntries.BY_KEY)
                    .limit(max)
                    .toList();
        }

        /** Streams the values that are not reserved, including expired ones, in key order. */
        public Stream<Entry> values(Scope scope, KeyPrefixes prefixes) {
            return range(new Section(scope, Category.ORDINARY), prefixes, new byte[0]);
        }

        public Stream<Entry> tombstones(Scope scope, KeyPrefixes prefixes) {
            return range(new Section(scope, Category.DELETED), prefixes, new byte[0]);
        }

        private Stream<Entry> range(Section section, KeyPrefixes prefixes, byte[] from) {
            return Scan.of(prefixes.disjoint().stream()
                    .flatMap(prefix -> entries(section)
                            .from(Arrays.compareUnsigned(prefix, from) > 0 ? prefix : from)
                            .takeWhile(entry -> KeyPrefixes.startsWith(entry.keyBytes(), prefix))));
        }
    }
}
