package io.murmur.protocol.state;

import static io.murmur.protocol.state.Samples.put;
import static io.murmur.protocol.state.Samples.tombstone;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Proof;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StateTest {

    private final Hasher hasher = new Hasher();
    private final State empty = State.empty(Limits.DEFAULT);

    @Test
    void appliesANewerVersionExactlyOnce() {
        Entry older = put(1, "a", hasher);
        Entry newer = put(2, "a", hasher);
        State state = empty.apply(List.of(older)).apply(List.of(newer));
        assertSame(newer, state.get(newer.key()));
        assertEquals(Verdict.DUPLICATE, state.judge(newer));
        assertEquals(Verdict.STALE, state.judge(older));
        assertSame(state, state.apply(List.of(newer, older)));
    }

    @Test
    void hashesItsRootOnceAndOnlyWhatChanged() {
        State state = empty.apply(List.of(put(1, "a", hasher), put(1, "b", hasher)));
        Entry update = put(2, "a", hasher);
        long before = hasher.count();
        State after = state.apply(List.of(update));
        long applying = hasher.count() - before;
        assertEquals(after.root(), after.root());
        assertNotEquals(state.root(), after.root());
        assertSame(after, after.apply(List.of(update)));
        assertSame(after, after.join(after));
        assertEquals(applying, hasher.count() - before);
    }

    @Test
    void collectsOnlyTombstonesAndOnlyUpToTheWatermark() {
        State state = empty.apply(List.of(put(1, "a", hasher), tombstone(2, "b", hasher), tombstone(6, "c", hasher)));
        State collected = state.collect(5);
        assertEquals(2, collected.size());
        assertEquals(1, collected.tombstones());
        assertSame(collected, collected.collect(5));
        assertSame(collected, collected.collect(4));
    }

    @Test
    void aWatermarkRefusesOnlyTombstones() {
        State state = empty.collect(5);
        assertEquals(Verdict.FRESH, state.judge(put(3, "a", hasher)));
        assertEquals(Verdict.BEHIND_WATERMARK, state.judge(tombstone(5, "a", hasher)));
        assertEquals(Verdict.FRESH, state.judge(tombstone(6, "a", hasher)));
    }

    @Test
    void aFullStateAcceptsOnlyEntriesThatDoNotGrowIt() {
        Limits limits = new Limits(8, 4, 1, 100);
        State state = State.empty(limits).apply(List.of(put(1, "a", hasher), put(1, "b", hasher)));
        assertEquals(2, state.size());
        assertEquals(Verdict.FULL, state.judge(put(9, "c", hasher)));
        assertEquals(Verdict.FRESH, state.judge(put(9, "a", hasher)));
        assertEquals(Verdict.FRESH, state.judge(tombstone(9, "a", hasher)));
        assertSame(state, state.apply(List.of(put(9, "c", hasher))));
        State narrow = State.empty(new Limits(8, 4, 2, 12)).apply(List.of(put(1, "a", hasher)));
        assertEquals(24, narrow.bytes());
        assertEquals(Verdict.FULL, narrow.judge(Samples.entry(2, 0, "a", 2, hasher)));
        assertEquals(Verdict.FULL, narrow.judge(put(2, "b", hasher)));
    }

    @Test
    void aFullStateAcceptsADeletionOrAReplacementWithALongerSeal() {
        Entry stored = put(1, "a", hasher).sealed(new byte[96]);
        State full =
                State.empty(new Limits(8, 4, 9, stored.accountedLength() / 2)).apply(List.of(stored));

        assertEquals(Verdict.FRESH, full.judge(tombstone(2, "a", hasher).sealed(new byte[Entry.SEAL_BYTES_MAX])));
        assertEquals(Verdict.FRESH, full.judge(put(2, "a", hasher).sealed(new byte[Entry.SEAL_BYTES_MAX])));
    }

    @Test
    void aStateAboveLoweredLimitsStillAcceptsARevocation() {
        List<Entry> saved =
                IntStream.range(0, 40).mapToObj(i -> put(1, "key" + i, hasher)).toList();
        State state = State.empty(new Limits(512, 4, 16, 10_000)).join(State.of(saved));
        byte[] key = OwnedKey.of(Hash.of(7, 0, 0, 0), Samples.bytes("murmur/revocation/eve"));
        Entry revocation = Entry.put(new Origin(2, 7, Scope.SWARM), key, new byte[1], hasher);

        State revoked = state.apply(List.of(revocation, put(2, "other", hasher)));

        assertEquals(41, revoked.size());
        assertEquals(revocation, revoked.reserve().trie().get(revocation.key()));
        assertEquals(0, revoked.without(List.of(revocation.key())).reserve().bytes());
    }

    @Test
    void enforcesTheMemoryLimitEvenForShortEntries() {
        long memory = Limits.memoryBytes(1, 25);
        State state = State.empty(new Limits(8, 4, 9, 1_000, memory))
                .apply(List.of(put(1, "a", hasher), put(1, "b", hasher)));
        assertEquals(2, state.size());
        assertEquals(Verdict.FULL, state.judge(put(9, "c", hasher)));
        assertEquals(Verdict.FRESH, state.judge(put(9, "a", hasher)));
    }

    @Test
    void stopsFillingUpWithinOneBatch() {
        State state = State.empty(new Limits(8, 4, 1, 1000))
                .apply(List.of(put(1, "a", hasher), put(1, "b", hasher), put(1, "c", hasher)));
        assertEquals(2, state.size());
    }

    @Test
    void rejectsKeysAndValuesAboveItsLimits() {
        State state = State.empty(new Limits(2, 1, 9, 1000));
        assertEquals(Verdict.TOO_LARGE, state.judge(put(1, "abc", hasher)));
        assertEquals(Verdict.TOO_LARGE, state.judge(Samples.entry(1, 0, "a", 2, hasher)));
        assertEquals(Verdict.FRESH, state.judge(Samples.entry(1, 0, "a", 3, hasher)));
        assertThrows(IllegalArgumentException.class, () -> new Limits(0, 1, 1, 1));
        assertThrows(IllegalArgumentException.class, () -> new Limits(1, Limits.VALUE_BYTES_CEILING + 1, 1, 1));
    }

    @Test
    void provesInclusionAndAbsenceAgainstItsRoot() {
        Entry entry = put(1, "a", hasher);
        State state = empty.apply(List.of(entry, put(9, "b", hasher))).collect(5);
        assertEquals(
                new Proof.Verdict.Present(entry.contentHash()),
                state.prove(entry.key(), Scope.GROUP, hasher).verify(state.root(), entry.key(), hasher));
        Entry absent = put(1, "c", hasher);
        assertEquals(
                new Proof.Verdict.Absent(),
                state.prove(absent.key(), Scope.GROUP, hasher).verify(state.root(), absent.key(), hasher));
        assertEquals(5, state.prove(absent.key(), Scope.GROUP, hasher).watermark());
    }

    @Test
    void theLineageIsBoundedInStepsAndEntries() {
        List<State> history = new ArrayList<>(List.of(empty));
        for (int i = 1; i <= Lineage.STEPS_MAX + 1; i++) {
            history.add(history.getLast().apply(List.of(put(i, "key" + i, hasher))));
        }
        State last = history.getLast();
        assertNull(last.since(history.get(0).root(), Scope.GROUP, hasher));
        assertEquals(Lineage.STEPS_MAX, size(last.since(history.get(1).root(), Scope.GROUP, hasher)));
        assertEquals(List.of(), last.since(last.root(), Scope.GROUP, hasher));
        State shorter = last.apply(many(Lineage.ENTRIES_MAX - 1));
        assertEquals(
                Lineage.ENTRIES_MAX,
                size(shorter.since(history.get(Lineage.STEPS_MAX).root(), Scope.GROUP, hasher)));
        assertNull(shorter.since(history.get(Lineage.STEPS_MAX - 1).root(), Scope.GROUP, hasher));
        State tooMany = last.apply(many(Lineage.ENTRIES_MAX + 1));
        assertNull(tooMany.since(last.root(), Scope.GROUP, hasher));
        assertEquals(List.of(), tooMany.since(tooMany.root(), Scope.GROUP, hasher));
    }

    @Test
    void theLineageIsBoundedInBytes() {
        byte[] value = new byte[Limits.VALUE_BYTES_CEILING];
        List<Entry> large = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            large.add(Entry.put(new Origin(1, 1, Scope.SWARM), new byte[] {(byte) i}, value, hasher));
        }
        State before = empty.apply(large.subList(0, 1));
        State after = before.apply(large.subList(1, 15));
        assertEquals(14, size(after.since(before.root(), Scope.GROUP, hasher)));
        assertEquals(15, size(after.since(empty.root(), Scope.GROUP, hasher)));
        State beyond = after.apply(large.subList(15, 16));
        assertEquals(15, size(beyond.since(before.root(), Scope.GROUP, hasher)));
        assertNull(beyond.since(empty.root(), Scope.GROUP, hasher));
    }

    private List<Entry> many(int count) {
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            entries.add(put(1, "many" + i, hasher));
        }
        return entries;
    }

    private static int size(@Nullable List<Entry> entries) {
        return entries == null ? -1 : entries.size();
    }
}
