package io.murmur.hierarchical.query.aggregate;

import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the aggregates in an agent's state, which is ordered by key hash. Each call costs as much as has changed since
 * the last. Not thread-safe.
 */
public final class Definitions {
    /** The maximum number of aggregates in a swarm. */
    public static final int MAX = 8;

    private final NavigableMap<String, Defined> defined = new TreeMap<>();
    private final NavigableSet<String> results = new TreeSet<>();
    private Trie<Entry> indexed = Trie.empty();

    private record Defined(Definition definition, long version) {}

    /** Returns the definitions, oldest first. Concurrent writers can exceed {@link #MAX}. */
    public List<Definition> all(State state) {
        update(state);
        return defined.values().stream()
                .sorted(Comparator.comparingLong(Defined::version))
                .map(Defined::definition)
                .toList();
    }

    /** Returns whether a name may be defined, or defined again. */
    public boolean hasRoomFor(State state, String name) {
        update(state);
        return defined.size() < MAX || defined.containsKey(name);
    }

    /** Returns the definitions whose results the leader publishes: the {@link #MAX} oldest that request it. */
    public List<Definition> published(State state) {
        return all(state).stream().filter(Definition::publish).limit(MAX).toList();
    }

    /** Returns the names that have a result entry. */
    public List<String> results(State state) {
        update(state);
        return List.copyOf(results);
    }

    private void update(State state) {
        state.marked().forEachMissing(indexed, this::remove);
        indexed.forEachMissing(state.marked(), this::add);
        indexed = state.marked();
    }

    private void remove(Entry entry) {
        Optional.ofNullable(AggregateKey.DEFINITION.nameIn(entry)).ifPresent(defined::remove);
        Optional.ofNullable(AggregateKey.RESULT.nameIn(entry)).ifPresent(results::remove);
    }

    private void add(Entry entry) {
        Definition definition = Definition.of(entry);
        if (definition != null) {
            defined.put(definition.name(), new Defined(definition, entry.version()));
        }
        Optional.ofNullable(AggregateKey.RESULT.nameIn(entry)).ifPresent(results::add);
    }
}
