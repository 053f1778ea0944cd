package io.murmur.sim.check;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Compares what agents store with their capacities. */
public final class Room {
    /** Leaves room for the writes that test a swarm's health. */
    private static final int SPARE_ENTRIES = 2;

    private static final int SPARE_BYTES = 256;

    private Room() {}

    /** Returns whether a state takes 7/8 of its capacity. */
    public static boolean isShort(State state) {
        return state.limits().fill(state.size(), state.bytes()) >= 7 / 8.0;
    }

    /** Returns whether a state has room for two more small entries. */
    public static boolean hasSpare(State state) {
        return fits(state, state.size(), state.bytes());
    }

    private static boolean fits(State state, int entries, long bytes) {
        return state.limits().fill(entries + SPARE_ENTRIES, bytes + SPARE_BYTES) <= 1;
    }

    /** Returns whether a running agent has no room for the swarm's values, even without any tombstone. */
    public static boolean isOverfull(ObservedSwarm view) {
        return isOverfull(IntStream.range(0, view.slots())
                .map(view::agentAt)
                .filter(view::running)
                .mapToObj(view::state)
                .filter(Objects::nonNull)
                .toList());
    }

    /** Returns whether one of these states has no room for the values of all. */
    public static boolean isOverfull(List<State> states) {
        if (states.stream().noneMatch(Room::isShort)) {
            return false;
        }
        Map<Hash, Entry> newest = new HashMap<>();
        states.stream()
                .distinct()
                .forEach(state -> state.trie()
                        .forEach(entry ->
                                newest.merge(entry.key(), entry, (one, other) -> one.supersedes(other) ? one : other)));
        List<Entry> values =
                newest.values().stream().filter(entry -> !entry.isTombstone()).toList();
        long bytes = values.stream().mapToLong(Entry::accountedLength).sum();
        return !states.stream().allMatch(state -> fits(state, values.size(), bytes));
    }
}
