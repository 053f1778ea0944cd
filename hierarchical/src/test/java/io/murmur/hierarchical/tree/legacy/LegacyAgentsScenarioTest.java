package io.murmur.hierarchical.tree.legacy;

import static io.murmur.hierarchical.testing.MixedSwarm.Kind.OLD_TREE;
import static io.murmur.hierarchical.testing.MixedSwarm.Kind.TREE;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.MixedSwarm;
import io.murmur.hierarchical.testing.Scene;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every new agent knows whether the tree has an agent of release 0.2. */
class LegacyAgentsScenarioTest {
    private static final int AGENTS = 24;

    private static MixedSwarm tree(long seed, IntPredicate isOld) {
        return grow(new MixedSwarm(Settings.lan(), 6, seed), isOld);
    }

    private static MixedSwarm grow(MixedSwarm mixed, IntPredicate isOld) {
        for (int i = 0; i < AGENTS; i++) {
            mixed.join(isOld.test(i) ? OLD_TREE : TREE, i == 0 ? new int[0] : new int[] {0});
        }
        mixed.await("one tree", 120, mixed::isOneTree);
        return mixed;
    }

    private static IntPredicate knows(MixedSwarm mixed) {
        return agent -> mixed.kind(agent) == OLD_TREE || mixed.hasLegacyAgents(agent);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aTreeOfNewAgentsNeverSuspectsAnOldOne(long seed) {
        MixedSwarm mixed = tree(seed, _ -> false);
        mixed.swarm.network().loss(0.05).duplication(0.02);
        Random random = new Random(seed);
        for (int step = 0; step < 6; step++) {
            int leader = mixed.running()
                    .filter(agent ->
                            !mixed.hierarchy(agent).led(mixed.swarm.nowNanos()).isEmpty())
                    .skip(random.nextInt(2))
                    .findFirst()
                    .orElse(1);
            mixed.swarm.crash(leader);
            mixed.holds("no legacy agent", 1 + random.nextInt(14), agent -> isClear(mixed, agent));
            mixed.resume(leader, TREE, 2, 3);
            mixed.join(TREE, 2, 3);
            mixed.holds("no legacy agent", 10, agent -> isClear(mixed, agent));
        }
    }

    @Test
    void noMemberPosesAsAnOldAgentOnceSendersAreProven() {
        MixedSwarm mixed = new MixedSwarm(Settings.lan(), 6, 1);
        mixed.swarm.proveSenders();
        grow(mixed, agent -> agent % 2 == 0);
        mixed.write(1, MarkerKey.OLD_RELEASE);

        mixed.holds("no legacy agent", 20, agent -> mixed.kind(agent) == OLD_TREE || isClear(mixed, agent));
        List<Entry> entries = new ArrayList<>();
        mixed.swarm.agent(3).state().forEach(Scope.SWARM, entries::add);
        assertTrue(entries.stream().anyMatch(MarkerKey.OLD_RELEASE::matches), "the false marker has spread");
    }

    private static boolean isClear(MixedSwarm mixed, int agent) {
        return !mixed.hasLegacyAgents(agent) && !mixed.hierarchy(agent).hasLegacyMembers();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void theEvidenceComesAndGoesWithOneOldAgent(long seed) {
        MixedSwarm mixed = tree(seed, _ -> false);
        for (int round = 0; round < 2; round++) {
            int old = mixed.join(OLD_TREE, 5);
            mixed.awaitAll("all know", 10, knows(mixed));
            mixed.holds("all keep knowing", 70, knows(mixed));
            mixed.awaitAll(
                    "only its group has a legacy member",
                    5,
                    agent -> agent == old
                            || mixed.hierarchy(agent).hasLegacyMembers()
                                    == (mixed.hierarchy(agent).persistedGroup()
                                            == mixed.hierarchy(old).persistedGroup()));
            assertTrue(
                    mixed.running()
                            .filter(agent -> agent != old)
                            .mapToObj(agent ->
                                    mixed.hierarchy(agent).legacyEvidence().getFirst())
                            .anyMatch(evidence -> evidence.agent() == Scene.id(old)),
                    "a witness names it");
            mixed.restart(old, TREE, 5);
            mixed.awaitAll("the evidence expires", 60, agent -> isClear(mixed, agent));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void theEvidenceLastsUntilTheEndOfARollingUpgrade(long seed) {
        MixedSwarm mixed = tree(seed, _ -> true);
        mixed.swarm.network().loss(0.02);
        for (int agent = 0; agent < AGENTS - 1; agent++) {
            mixed.restart(agent, TREE, AGENTS - 1, AGENTS - 2);
            mixed.awaitAll("all new agents know", 20, knows(mixed));
            mixed.holds("they keep knowing", 4, knows(mixed));
        }
        mixed.holds("one old agent is enough", 60, knows(mixed));
        mixed.restart(AGENTS - 1, TREE, 0);
        mixed.awaitAll("the evidence expires", 60, agent -> isClear(mixed, agent));
    }

    @Test
    void manyWitnessesWriteLittleAndSendOldAgentsNothingUnknown() {
        MixedSwarm mixed = tree(7, agent -> agent % 2 == 0);
        mixed.holds("settling", 30, _ -> true);
        mixed.swarm.run(120 * SECOND);
        long writes = mixed.swarm.history().count(Event.EntryWritten.class, _ -> true);
        assertTrue(writes >= 4 && writes <= 16, writes + " writes in two minutes");
        List<Address> old = mixed.running()
                .filter(agent -> mixed.kind(agent) == OLD_TREE)
                .mapToObj(Swarm::address)
                .toList();
        long unknown = mixed.swarm.history().sendings().stream()
                .filter(sent -> mixed.kind(sent.from()) == TREE
                        && old.contains(sent.sent().to()))
                .flatMap(sent -> sent.datagram().messages().stream())
                .filter(message -> message instanceof Message.Extension(Bytes body) && body.first() == Family.LEGACY)
                .count();
        assertEquals(0, unknown);
    }
}
