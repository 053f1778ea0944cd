package io.murmur.sidecar.host.store;

import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.sync.History;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** States for tests of the store. */
public final class SavedStates {
    static final State EMPTY = State.empty(Limits.DEFAULT);

    private SavedStates() {}

    public static SavedState of(State state, long lastVersion) {
        return new SavedState(
                state,
                EMPTY,
                Roster.empty(),
                List.of(),
                false,
                List.of(),
                List.of(),
                SavedTree.NONE,
                lastVersion,
                History.NONE);
    }

    /** Returns a state with entries of 100 bytes, whose values depend on the version. */
    static State state(int entries, int version) {
        Hasher hasher = new Hasher();
        List<Entry> all = IntStream.range(0, entries)
                .mapToObj(i -> Entry.put(
                        new Origin(version, 1, Scope.SWARM),
                        bytes("key-" + i),
                        bytes("%0100d".formatted(version)),
                        hasher))
                .toList();
        return EMPTY.apply(all);
    }

    static Entry entry(long version, String key, String value) {
        return Entry.put(new Origin(version, 1, Scope.SWARM), bytes(key), bytes(value), new Hasher());
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
