package io.murmur.hierarchical.query.facts;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.testing.TreeSettings;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each agent stores the facts of its group's members and no others, whatever happens to the group. */
class FactsScenarioTest {
    private static final String WEB = FactNames.service("web", "web");

    /** Short enough that an isolated member outlasts it without founding a group of its own. */
    private static final long RETENTION = 32 * SECOND;

    private Swarm swarm = swarm(GossipSettings.lan().tombstoneNanos());

    private static Swarm swarm(long retentionNanos) {
        return swarm(retentionNanos, FormationSettings.lan());
    }

    private static Swarm swarm(long retentionNanos, FormationSettings formation) {
        GossipSettings lan = GossipSettings.lan();
        GossipSettings gossip = new GossipSettings(
                lan.fanout(),
                lan.intervalNanos(),
                lan.newsIntervalNanos(),
                lan.hotIntervalNanos(),
                lan.quietRounds(),
                lan.quietIntervalNanosMax(),
                lan.uniformShare(),
                lan.newsMax(),
                lan.datagramsPerContact(),
                lan.repairsPerInterval(),
                lan.driftNanosMax(),
                retentionNanos,
                0,
                lan.contentBytesMax(),
                lan.convergenceSamples());
        HierarchySettings tree = TreeSettings.withGroups(formation, 6, 2);
        return new Swarm(TestSettings.withGossip(Settings.lan(), gossip), 35)
                .extending(local ->
                        new Hierarchy(local, tree, KnownTree.NONE, ElectionStore.FORGETFUL, ValueInterner.NONE, null));
    }

    /** Starts agents that publish their tags before they have a group. */
    private void grow(int size) {
        while (swarm.size() < size) {
            publish(swarm.size() == 0 ? swarm.join() : swarm.join(0), FactNames.TAGS);
            swarm.run(SECOND / 2);
        }
        assertSettles();
    }

    private static byte[] key(int agent, String name) {
        return OwnedKey.of(Hash.of(Swarm.member(agent).id(), 0, 0, 0), Swarm.bytes(name));
    }

    private void publish(int agent, String name) {
        byte[] value =
                new EntryFields(Map.of(), Map.of("n", "" + agent)).encode().toArray();
        swarm.act(agent, running -> running.put(swarm.nowNanos(), key(agent, name), value, Scope.GROUP));
    }

    private Facts factsAt(int agent) {
        return ((Hierarchy) swarm.agent(agent).extension()).facts();
    }

    private Set<Long> ownersAt(int agent) {
        return factsAt(agent).members().stream().map(MemberFacts::owner).collect(Collectors.toSet());
    }

    private List<Integer> running() {
        return IntStream.range(0, swarm.size()).filter(swarm::runs).boxed().toList();
    }

    private List<Integer> groupOf(int agent) {
        return running().stream()
                .filter(other -> swarm.group(other) == swarm.group(agent))
                .toList();
    }

    /** Asserts that each agent comes to hold exactly the facts of its running members, and that repair then stops. */
    private void assertSettles() {
        swarm.run(30 * SECOND);
        for (int agent : running()) {
            Set<Long> members = groupOf(agent).stream()
                    .map(member -> Swarm.member(member).id())
                    .collect(Collectors.toSet());
            assertEquals(members, ownersAt(agent), "at agent " + agent);
        }
        assertQuiet();
    }

    private void assertQuiet() {
        swarm.history().clear();
        swarm.run(10 * SECOND);
        assertEquals(0, swarm.history().events(Event.RepairStarted.class).count());
        assertEquals(0, swarm.history().events(FactEvent.class).count());
    }

    private void leave(int agent) {
        swarm.act(agent, running -> running.leave(swarm.nowNanos(), 0));
        swarm.run(6 * SECOND);
        swarm.crash(agent);
    }

    @Test
    void eachHalfOfASplitDropsTheFactsOfTheOther() {
        grow(14);

        assertTrue(running().stream().map(swarm::group).distinct().count() >= 3);
    }

    @Test
    void factsMoveWithAnAgentWhoseGroupIsMerged() {
        grow(10);
        int last = running().stream()
                .filter(agent -> swarm.group(agent) != swarm.group(0))
                .findFirst()
                .orElseThrow();

        groupOf(0).stream().skip(3).forEach(this::leave);
        groupOf(last).stream().filter(member -> member != last).forEach(this::leave);

        assertSettles();
        assertEquals(swarm.group(0), swarm.group(last));
    }

    @Test
    void theFactsOfAnAgentThatLeftReturnWithIt() {
        grow(5);

        leave(4);
        assertSettles();

        swarm.resume(4, 5, 0);
        assertSettles();
    }

    @Test
    void theFactsOfADeadMemberStayUntilItIsDismissed() {
        grow(5);
        long id = Swarm.member(4).id();

        swarm.crash(4);
        swarm.run(30 * SECOND);
        publish(swarm.join(0), FactNames.TAGS);
        swarm.run(15 * SECOND);

        assertEquals(Status.DEAD, Swarm.status(swarm.agent(0), 4));
        running().forEach(agent -> assertTrue(ownersAt(agent).contains(id), "at agent " + agent));
        assertQuiet();

        swarm.act(0, agent -> agent.dismiss(swarm.nowNanos(), id));
        assertSettles();
    }

    @Test
    void aMemberThatWasAwayDoesNotResurrectTheFactsOfOneThatLeft() {
        grow(5);
        swarm.crash(3);
        leave(4);
        swarm.history().clear();

        swarm.resume(3, 5, 0);
        swarm.run(10 * SECOND);

        long left = Swarm.member(4).id();
        assertEquals(
                0,
                swarm.history()
                        .count(Event.EntryApplied.class, event -> event.entry().owner() == left));
        assertSettles();
    }

    @Test
    void anAgentRewritesFactsThatItLosesUnderAHigherWatermark() {
        // a long orphan timeout keeps the agent in its group
        swarm = swarm(
                RETENTION, new FormationSettings(6, 2, SECOND, 5 * SECOND, 60 * SECOND, 0, 86_400 * SECOND, 16, 7));
        grow(4);
        long id = Swarm.member(3).id();
        swarm.network().only((from, to) -> (from == 3) == (to == 3));
        assertTrue(swarm.until(() -> Swarm.status(swarm.agent(0), 3) == Status.DEAD, 20 * SECOND));
        swarm.act(0, agent -> agent.dismiss(swarm.nowNanos(), id));
        swarm.delete(0, "anything");
        assertTrue(swarm.until(
                () -> IntStream.range(0, 3)
                        .allMatch(agent -> swarm.agent(agent).state().watermark() > 0),
                3 * RETENTION));
        assertNotEquals(
                swarm.agent(3).state().watermark(), swarm.agent(0).state().watermark());

        assertEquals(swarm.group(0), swarm.group(3));

        swarm.network().heal();

        assertSettles();
        assertEquals(1, running().stream().map(swarm::group).distinct().count());
    }

    @Test
    void anAgentDeletesAFactThatOnlyAnEarlierRunKnew() {
        grow(4);
        State saved = swarm.agent(3).state();
        publish(3, WEB);
        swarm.run(SECOND);
        assertEquals(1, factsAt(0).get(Swarm.member(3).id()).services().size());

        swarm.crash(3);
        swarm.restart(3, 5, saved, 0);

        assertSettles();
        assertEquals(List.of(), factsAt(0).get(Swarm.member(3).id()).services());
    }
}
