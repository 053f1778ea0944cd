package io.murmur.hierarchical.query.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Swarm;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FactIndexTest {
    private final Hasher hasher = new Hasher();
    private final FactIndex index = new FactIndex(ValueInterner.NONE);
    private State state = State.empty(Settings.lan().limits());
    private long version;

    private static byte[] key(long owner, String name) {
        return OwnedKey.of(Hash.of(owner, 0, 0, 0), Swarm.bytes(name));
    }

    private void put(long owner, Scope scope, String name, String value) {
        state = state.apply(
                List.of(Entry.put(new Origin(++version, owner, scope), key(owner, name), Swarm.bytes(value), hasher)));
    }

    @Test
    void readsTheStoredNamesAndValuesAndPrefersTheNewerScope() {
        put(7, Scope.SWARM, "murmur/tags", "{\"tags\":{\"role\":\"old\"}}");
        put(7, Scope.GROUP, "murmur/tags", "{\"tags\":{\"role\":\"db\"}}");
        put(7, Scope.GROUP, "murmur/keys", "\1\2\0\3");
        put(7, Scope.GROUP, "murmur/service/web/a", "{\"healthy\":\"true\",\"port\":\"80\",\"tags\":{\"v\":\"2\"}}");

        MemberFacts facts = index.current(state).get(7);

        assertEquals(Map.of("role", "db"), facts.tags());
        assertEquals(List.of(0x0102, 3), facts.keys());
        ServiceFact web = facts.services().getFirst();
        assertEquals(
                List.of("web", "a", true, Map.of("v", "2")), List.of(web.name(), web.id(), web.healthy(), web.tags()));
    }

    @Test
    void followsWritesDeletionsAndEntriesThatAreDropped() {
        SeededRandom random = new SeededRandom(35);
        List<String> names = List.of(FactNames.TAGS, FactNames.service("web", "web"), "other");
        for (int step = 0; step < 2_000; step++) {
            long owner = random.nextInt(9) - 4L;
            Scope scope = random.nextInt(2) == 0 ? Scope.GROUP : Scope.SWARM;
            String name = names.get(random.nextInt(names.size()));
            switch (random.nextInt(4)) {
                case 0 -> state = state.without(List.of(scope.position(key(owner, name), hasher)));
                case 1 ->
                    state = state.apply(
                            List.of(Entry.tombstone(new Origin(++version, owner, scope), key(owner, name), hasher)));
                default -> put(owner, scope, name, "{\"tags\":{\"step\":\"" + step + "\"}}");
            }
            if (random.nextInt(3) == 0) {
                assertEquals(Facts.of(state.trie()), index.current(state), "step " + step);
            }
        }
    }

    @Test
    void otherEntriesLeaveTheFactsUntouched() {
        put(7, Scope.GROUP, FactNames.TAGS, "{}");
        Facts before = index.current(state);

        put(7, Scope.GROUP, "other", "{}");

        assertSame(before, index.current(state));
    }
}
