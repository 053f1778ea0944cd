package io.murmur.hierarchical.query.values;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Loss does not separate a small entry from its expiry record. */
class ExpiryScenarioTest {
    /** Rumours spread the entries of a group, and the multicast those of the swarm. Repairs follow both. */
    @ParameterizedTest
    @EnumSource(names = {"GROUP", "SWARM"})
    void noAgentEverTakesAnExpiringEntryAsPermanent(Scope scope) {
        ValueTree values = ValueTree.of(new GrownTree(14, 6, 3));
        Swarm swarm = values.swarm();
        swarm.network().loss(0.2);
        List<Entry> written = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            EntryDraft.Value value = new EntryDraft.Value(Bytes.of(new byte[15 * i]));
            written.add(values.write(0, "key" + i, value, scope, new Lifetime(60_000, false)));
        }

        assertFalse(swarm.until(
                () -> swarm.running().stream().anyMatch(agent -> lacksATtl(agent, written)), 2 * SECOND));
        swarm.network().loss(0);
        List<Integer> readers = scope == Scope.GROUP ? values.groupOf(0) : values.all();
        for (Entry entry : written) {
            assertTrue(values.within(20 * SECOND, () -> values.readers(entry).containsAll(readers)));
        }
    }

    private static boolean lacksATtl(Agent agent, List<Entry> entries) {
        return entries.stream()
                .anyMatch(entry -> agent.state().get(entry.key()) != null
                        && agent.expiries().expiryMillis(entry) == 0);
    }
}
