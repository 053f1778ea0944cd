package io.murmur.hierarchical.query.values;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.hierarchical.testing.MixedSwarm;
import io.murmur.hierarchical.testing.MixedSwarm.Kind;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys that expire with their owner, where agents differ in topology. */
class MixedValuesScenarioTest {
    private static void own(MixedSwarm mixed, int owner) {
        EntryDraft draft = new EntryDraft(
                Bytes.of(Swarm.bytes("key-" + owner)),
                new EntryDraft.Value(Bytes.NONE),
                Scope.SWARM,
                new Lifetime(0, true));
        mixed.swarm.act(
                owner, agent -> assertInstanceOf(Outcome.Written.class, agent.write(mixed.swarm.nowNanos(), draft)));
        mixed.awaitAll("all see the key", 10, agent -> mixed.has(agent, "key-" + owner));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aKeyFromAFlatSwarmStillExpiresWithItsOwnerInTheTree(long seed) {
        MixedSwarm mixed = new MixedSwarm(Settings.lan(), 4, seed);
        mixed.join(Kind.FLAT);
        for (int i = 1; i < 9; i++) {
            mixed.join(Kind.FLAT, 0);
        }
        own(mixed, 4);
        for (int i = 0; i < 9; i++) {
            mixed.restart(i, Kind.TREE, (i + 1) % 9, (i + 8) % 9);
            mixed.awaitAll("all see the key after restart " + i, 15, agent -> mixed.has(agent, "key-4"));
        }
        mixed.await("one tree", 30, mixed::isOneTree);
        mixed.holds("the key stays", 90, agent -> mixed.has(agent, "key-4"));
        mixed.swarm.crash(4);
        mixed.awaitAll("the key is gone", 12, agent -> !mixed.has(agent, "key-4"));
    }
}
