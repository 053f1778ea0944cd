package io.murmur.sidecar.host.store;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.State;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The discarded values that can still be restored. A value is added before a state without it is published, and
 * removed after a state with it is. Whoever reads both under this object's lock finds it in one. Thread-safe.
 */
public final class DiscardedStore {
    private final ContentStore contents;
    private final Runnable onChange;
    private final Map<Hash, DiscardedValue> values = new HashMap<>();
    private long bytes;
    private @Nullable List<DiscardedValue> snapshot;
    /** The last state that all values were compared with. */
    private @Nullable State compared;

    DiscardedStore(ContentStore contents, Runnable onChange) {
        this.contents = contents;
        this.onChange = onChange;
    }

    /** Adds all of some values. Returns how many earlier ones it dropped, oldest first, to stay within a size. */
    public synchronized int add(List<DiscardedValue> added, long bytesMax) {
        List<DiscardedValue> earlier = all();
        for (DiscardedValue value : added) {
            DiscardedValue known = values.get(value.entry().key());
            if (known != null && known.entry().supersedes(value.entry())) {
                continue;
            }
            if (value.entry().kind() == Kind.REFERENCE) {
                contents.claim(value.entry().reference());
            }
            if (known != null) {
                remove(known);
            }
            values.put(value.entry().key(), value);
            bytes += value.memoryBytes();
            changed();
        }
        compared = null;
        int size = values.size();
        earlier.stream()
                .sorted(Comparator.comparingLong(DiscardedValue::sinceMillis))
                .takeWhile(_ -> bytes > bytesMax)
                .forEachOrdered(this::remove);
        return size - values.size();
    }

    public synchronized long bytes() {
        return bytes;
    }

    /** Returns the values in no order. It is the same list until they change. */
    public synchronized List<DiscardedValue> all() {
        if (snapshot == null) {
            snapshot = List.copyOf(values.values());
        }
        return snapshot;
    }

    public synchronized boolean contains(DiscardedValue value) {
        return value.equals(values.get(value.entry().key()));
    }

    public synchronized void remove(DiscardedValue value) {
        if (values.remove(value.entry().key(), value)) {
            bytes -= value.memoryBytes();
            if (value.entry().kind() == Kind.REFERENCE) {
                contents.release(value.entry().reference());
            }
            changed();
        }
    }

    /** Removes the values that a published state has or supersedes, so that no restore undoes a later deletion. */
    public synchronized void onPublished(State state) {
        if (compared != null) {
            compared.trie().forEachMissing(state.trie(), this::removeReplacedBy);
        } else if (!values.isEmpty()) {
            state.trie().forEach(this::removeReplacedBy);
        }
        compared = values.isEmpty() ? null : state;
    }

    private void removeReplacedBy(Entry held) {
        DiscardedValue value = values.get(held.key());
        if (value != null && (held.isTombstone() || !value.entry().supersedes(held))) {
            remove(value);
        }
    }

    private void changed() {
        snapshot = null;
        onChange.run();
    }
}
