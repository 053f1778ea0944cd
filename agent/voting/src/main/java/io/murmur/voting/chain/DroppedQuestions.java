package io.murmur.voting.chain;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The entries of open questions that clock repair removed from the state. Only the author can rewrite one, so they are
 * persisted for voters that restart while the author is down.
 */
public final class DroppedQuestions {
    private static final String DROPPED = "dropped/";

    private final AgentContext local;
    private final RecordStore store;
    private final Map<Bytes, Entry> byKey = new LinkedHashMap<>();

    public DroppedQuestions(AgentContext local, RecordStore store) {
        this.local = local;
        this.store = store;
    }

    /** Restores the entries persisted before a restart. */
    public void restore(Map<String, Bytes> records) {
        records.forEach((name, bytes) -> {
            if (name.startsWith(DROPPED) && decode(bytes) instanceof Entry.Decoding.Decoded(Entry entry)) {
                byKey.put(Bytes.of(entry.keyBytes()), entry);
            }
        });
    }

    private Entry.Decoding decode(Bytes bytes) {
        return Entry.decode(
                bytes.toArray(),
                0,
                bytes.length(),
                local.tools().hasher(),
                local.state().limits());
    }

    public void add(Entry entry) {
        byKey.put(Bytes.of(entry.keyBytes()), entry);
        save(entry, Bytes.of(entry.encode()));
    }

    public void remove(Bytes key) {
        Entry entry = byKey.remove(key);
        if (entry != null) {
            save(entry, Bytes.NONE);
        }
    }

    /** Removes the entries of questions that are no longer open. */
    public void retain(Predicate<Bytes> isOpen) {
        List.copyOf(byKey.keySet()).stream().filter(isOpen.negate()).forEach(this::remove);
    }

    public List<Entry> entries() {
        return List.copyOf(byKey.values());
    }

    private void save(Entry entry, Bytes bytes) {
        store.persistAsync(Collections.singletonMap(DROPPED + entry.key().hex(), bytes));
    }
}
