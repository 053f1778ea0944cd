package io.murmur.protocol.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Proof;
import io.murmur.protocol.state.Samples.Step;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.StringLength;

/** Checks that swarm-scoped and group-scoped entries are independent within one state. */
class ScopeProperties {
    private final Hasher hasher = new Hasher();
    private final State empty = State.empty(Limits.DEFAULT);

    @Provide
    Arbitrary<State> states() {
        return Samples.states(hasher);
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        return Samples.steps(hasher);
    }

    private static List<Entry> of(Scope scope, State state) {
        List<Entry> entries = new ArrayList<>();
        state.forEach(scope, entries::add);
        return entries;
    }

    /** Returns a state with the swarm-scoped entries of one and the group-scoped entries of another. */
    private State mixed(State swarms, State groups) {
        return empty.apply(of(Scope.SWARM, swarms)).apply(of(Scope.GROUP, groups));
    }

    @Property
    void theScopesPartitionTheState(@ForAll("states") State state) {
        List<Entry> parts = new ArrayList<>(of(Scope.SWARM, state));
        parts.addAll(of(Scope.GROUP, state));
        assertEquals(Samples.entriesOf(state), parts);
        for (Scope scope : List.of(Scope.GROUP, Scope.SWARM)) {
            List<Entry> part = of(scope, state);
            assertTrue(part.stream().allMatch(entry -> entry.scope() == scope));
            assertEquals(part.size(), state.size(scope));
        }
    }

    @Property
    void swarmRootsAreEqualExactlyWhenTheSwarmPartsAre(@ForAll("states") State a, @ForAll("states") State b) {
        assertEquals(
                of(Scope.SWARM, a).equals(of(Scope.SWARM, b)),
                a.root(Scope.SWARM, hasher).equals(b.root(Scope.SWARM, hasher)));
        assertEquals(a.root(Scope.SWARM, hasher), mixed(a, b).root(Scope.SWARM, hasher));
        assertNotEquals(a.root(Scope.SWARM, hasher), a.root(hasher));
    }

    /** The swarm root is computed either before or after the full root, which releases the trie. */
    @Property
    void theSwarmRootIsThatOfTheFirstHalf(@ForAll("states") State state, @ForAll boolean wholeFirst) {
        State fresh = mixed(state, state);
        if (wholeFirst) {
            assertEquals(hasher.root(fresh.trie().hash(hasher), fresh.watermark()), fresh.root(hasher));
        }
        assertEquals(hasher.swarmRoot(fresh.trie().hashAt(1, 0, hasher)), fresh.root(Scope.SWARM, hasher));
    }

    @Property
    void oneKeyUnderTwoScopesIsTwoEntriesThatNeverReplaceEachOther(
            @ForAll("states") State state, @ForAll @AlphaChars @StringLength(min = 1, max = 9) String key) {
        Entry swarms = Entry.put(new Origin(99, 1, Scope.SWARM), Samples.bytes(key), new byte[1], hasher);
        Entry groups = Entry.tombstone(new Origin(100, 2, Scope.GROUP), Samples.bytes(key), hasher);
        State both = state.apply(List.of(swarms)).apply(List.of(groups));
        assertEquals(swarms, both.get(Scope.SWARM, Samples.bytes(key), hasher));
        assertEquals(groups, both.get(Scope.GROUP, Samples.bytes(key), hasher));
        assertEquals(both, state.apply(List.of(groups, swarms)));
        assertEquals(swarms.key().withFirstBit(true), groups.key());
    }

    @Property
    void joiningOnePartLeavesTheOtherAlone(@ForAll("states") State a, @ForAll("states") State b) {
        State left = mixed(a, a);
        State right = mixed(b, b);
        assertEquals(of(Scope.SWARM, mixed(a, b).join(right)), of(Scope.SWARM, left.join(right)));
        assertEquals(of(Scope.GROUP, left), of(Scope.GROUP, left.join(mixed(b, empty))));
    }

    /** A peer with the swarm root of an earlier state gets exactly the missing swarm-scoped entries. */
    @Property
    void theStepsSinceASwarmRootLeadToTheSwarmPart(@ForAll("steps") List<Step> steps) {
        List<State> history = Samples.history(steps, hasher);
        State last = history.getLast();
        for (State before : history) {
            List<Entry> delta = last.since(before.root(Scope.SWARM, hasher), Scope.SWARM, hasher);
            if (delta != null) {
                assertTrue(delta.stream().allMatch(entry -> entry.scope() == Scope.SWARM));
                State elsewhere = before.apply(delta);
                assertEquals(last.root(Scope.SWARM, hasher), elsewhere.root(Scope.SWARM, hasher));
            }
        }
    }

    @Property
    void droppingTheWatermarkKeepsAllEntries(@ForAll("states") State state) {
        State reset = state.withoutWatermark();
        assertEquals(Samples.entriesOf(state), Samples.entriesOf(reset));
        assertEquals(Version.NEVER, reset.watermark());
        assertEquals(state.root(Scope.SWARM, hasher), reset.root(Scope.SWARM, hasher));
    }

    @Property
    void anyGroupProvesTheSwarmsKeysToAnother(@ForAll("states") State a, @ForAll("states") State b) {
        State elsewhere = mixed(a, b);
        for (Hash position : Samples.places(hasher)) {
            Proof proof = elsewhere.prove(position, Scope.SWARM, hasher);
            Proof.Verdict verdict = proof.verify(a.root(Scope.SWARM, hasher), position, hasher);
            Entry held = a.get(position);
            if (position.bit(0)) {
                assertEquals(new Proof.Verdict.Invalid(), verdict);
            } else {
                assertEquals(
                        held == null ? new Proof.Verdict.Absent() : new Proof.Verdict.Present(held.contentHash()),
                        verdict);
            }
        }
    }
}
