package io.murmur.sidecar.host.publish;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.host.node.Observer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The decoded entries that all agents publish under some reserved names. The state is ordered by key hash, so finding them
 * there would take a full scan. Expired entries stay in the index until they are deleted.
 *
 * <p>Add the index as an observer before the agent starts, and call {@link #restore} once it has. Thread-safe; reads take no
 * lock.
 */
public final class PublishedIndex<V> implements Observer {
    private final Predicate<String> names;
    private final BiFunction<String, Entry, @Nullable V> decoder;
    private final Listener<V> listener;
    private final Map<Id, Item<V>> items = new ConcurrentHashMap<>();
    private final AtomicLong views = new AtomicLong();

    /** Null after {@link #restore}. Until then a deletion is remembered, because the restored state may predate it. */
    private @Nullable Set<Id> deleted = new HashSet<>();

    private record Id(long owner, String name) {}

    /**
     * A decoded entry.
     *
     * @param owner the id of the agent that published it
     * @param key the entry's key hash
     * @param view the number of views that the agent had exposed when the entry arrived
     */
    public record Item<V>(long owner, String name, long version, V value, Hash key, long view) {}

    /** Receives every change of the index, in order. It runs under the index's lock and must not block. */
    @FunctionalInterface
    public interface Listener<V> {
        /** Reports a change. {@code before} is null for a new entry, and {@code after} for a removed one. */
        void changed(long owner, @Nullable Item<V> before, @Nullable Item<V> after);
    }

    /**
     * Creates an empty index.
     *
     * @param names selects the reserved names to index
     * @param decoder receives an entry's name and the entry; returns null if it is malformed, which counts as a deletion
     */
    public PublishedIndex(
            Predicate<String> names, BiFunction<String, Entry, @Nullable V> decoder, Listener<V> listener) {
        this.names = names;
        this.decoder = decoder;
        this.listener = listener;
    }

    /** Returns the reserved name in a key that has a single writer, or the empty string for any other key. */
    public static String name(byte[] key) {
        OwnedName owned = OwnedName.read(key);
        return owned != null && owned.isReserved() && owned.writers().size() == 1
                ? new String(owned.name(), StandardCharsets.UTF_8)
                : "";
    }

    public boolean isEmpty() {
        return items.isEmpty();
    }

    /** Returns all entries, in no particular order. */
    public Stream<Item<V>> items() {
        return items.values().stream();
    }

    @Override
    public void event(Event event) {
        switch (event) {
            case Event.EntryWritten written -> accept(written.entry(), false);
            case Event.EntryApplied applied -> accept(applied.entry(), false);
            default -> {}
        }
    }

    @Override
    public void viewPublished() {
        views.incrementAndGet();
    }

    /** Adds the entries that the agent loaded from disk, which cause no events. Newer entries and deletions take precedence. */
    public void restore(State state) {
        state.forEach(Scope.SWARM, entry -> accept(entry, true));
        synchronized (this) {
            deleted = null;
        }
    }

    /**
     * Removes the entries that have left the state: the agent deletes expired entries without an event.
     *
     * @param current supplies the state of the agent's current view
     */
    public synchronized void sweep(Supplier<State> current) {
        // An event precedes the view that contains its entry, so read the count first and spare the newest entries.
        long view = views.get();
        State state = current.get();
        items.forEach((id, item) -> {
            Entry entry = state.get(item.key);
            if (item.view < view && (entry == null || entry.isTombstone())) {
                items.remove(id);
                listener.changed(id.owner, item, null);
            }
        });
    }

    private void accept(Entry entry, boolean restored) {
        String name = entry.scope() == Scope.SWARM && entry.isOwned() ? name(entry.keyBytes()) : "";
        if (!name.isEmpty() && names.test(name)) {
            update(new Id(entry.owner(), name), entry, restored);
        }
    }

    private synchronized void update(Id id, Entry entry, boolean restored) {
        Item<V> before = items.get(id);
        if ((before != null && before.version > entry.version())
                || (restored && deleted != null && deleted.contains(id))) {
            return;
        }
        V value = entry.kind() == Kind.INLINE ? decoder.apply(id.name, entry) : null;
        if (value != null) {
            Item<V> after = new Item<>(id.owner, id.name, entry.version(), value, entry.key(), views.get());
            items.put(id, after);
            listener.changed(id.owner, before, after);
            return;
        }
        if (deleted != null) {
            deleted.add(id);
        }
        if (before != null) {
            items.remove(id);
            listener.changed(id.owner, before, null);
        }
    }
}
