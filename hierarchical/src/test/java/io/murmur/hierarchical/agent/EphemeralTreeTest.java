package io.murmur.hierarchical.agent;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.TallyQuery;
import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.hierarchical.testing.TreeSettings;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that ephemeral members cost lasting ones neither their leader nor whole answers. */
class EphemeralTreeTest {
    private static final int SERVERS = 3;

    private GrownTree tree = grown(SERVERS, 128, true);
    private Swarm swarm = tree.swarm;

    private static GrownTree grown(int size, int groupMax, boolean proven) {
        Swarm empty = new Swarm(Settings.lan(), 3);
        HierarchySettings settings = TreeSettings.withGroups(groupMax, 2);
        return new GrownTree(size, proven ? empty.proveSenders() : empty, settings).settle();
    }

    private void use(GrownTree other) {
        tree = other;
        swarm = other.swarm;
    }

    /** Starts jobs that each publish a fact. */
    private int[] jobs(int count) {
        return IntStream.range(0, count).map(_ -> start(swarm.joinEphemeral(0))).toArray();
    }

    private int start(int agent) {
        swarm.run(200 * MILLI);
        tree.publish(agent, FactNames.TAGS, Bytes.utf8("{}"));
        return agent;
    }

    /** Returns the voters of all groups and units that an agent is a member of. */
    private Set<Long> voters(int agent) {
        return tree.hierarchy(agent).view().memberships().stream()
                .map(group -> Objects.requireNonNull(
                        tree.hierarchy(agent).hardStates().get(group.group())))
                .flatMap(state ->
                        Arrays.stream(state.configuration().members().toArray()).boxed())
                .collect(Collectors.toSet());
    }

    private static Set<Long> ids(int... agents) {
        return IntStream.of(agents).mapToObj(agent -> Swarm.member(agent).id()).collect(Collectors.toSet());
    }

    private boolean isLeaderless() {
        return tree.agents(agent -> agent < SERVERS
                        && tree.hierarchy(agent).led(swarm.nowNanos()).size()
                                == tree.hierarchy(agent).tree().top() + 1)
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void jobsFollowTheLeaderAndTheirDeathsChangeNothing(boolean proven) {
        use(grown(SERVERS, 128, proven));
        long term = tree.hierarchy(0).view().memberships().getFirst().term();
        int[] jobs = jobs(20);
        swarm.run(3 * SECOND);
        assertFalse(swarm.until(
                () -> IntStream.of(jobs).anyMatch(job -> tree.hierarchy(job).isCutOff()), 5 * SECOND));
        assertEquals(ids(0, 1, 2), voters(0));
        IntStream.of(jobs).forEach(swarm::crash);
        assertFalse(swarm.until(this::isLeaderless, 15 * SECOND));
        assertEquals(term, tree.hierarchy(0).view().memberships().getFirst().term());
        assertEquals(0, swarm.agent(1).state().size(Scope.GROUP));
        tree.settle();
    }

    @Test
    void theMarkOfAGroupIsFixed() {
        Descriptor marked = new Descriptor(1, 0, 1, 5, List.of()).asEphemeral();
        assertEquals((1 << 30) + 5, marked.number());
    }

    @Test
    void aTallyOfKeysDoesNotWaitForAJobWithoutAny() {
        jobs(1);
        swarm.run(2 * SECOND);
        TallyQuery query = new TallyQuery(MemberFilter.ALL, TallyQuery.By.KEYS);
        assertEquals(SERVERS, tree.gather(0, query).answer().rows().getFirst().count());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void aJobGetsAWholeAnswerAsSoonAsItHasStarted(int others) {
        jobs(others);
        swarm.run(3 * SECOND);
        int job = swarm.joinEphemeral(0);
        swarm.run(60 * MILLI);
        Gathered<?> all = tree.gather(job, new TallyQuery(MemberFilter.ALL, TallyQuery.By.STATUS));
        assertFalse(all.partial(), all.toString());
    }

    @Test
    void jobsFollowTheNextLeader() {
        int[] jobs = jobs(10);
        long group = swarm.group(0);
        swarm.crash(tree.leading(1).getFirst());
        swarm.run(6 * SECOND);
        for (int job : jobs) {
            assertFalse(tree.hierarchy(job).isCutOff());
            assertEquals(group, swarm.group(job));
        }
    }

    @Test
    void jobsThatAreCutOffFoundNoTree() {
        int[] jobs = jobs(5);
        long term = tree.hierarchy(0).view().memberships().getFirst().term();
        swarm.network().only((from, to) -> from < SERVERS == to < SERVERS);
        assertFalse(swarm.until(
                () -> IntStream.of(jobs).anyMatch(job -> tree.hierarchy(job).isElected()), 100 * SECOND));
        swarm.network().heal();
        swarm.run(10 * SECOND);
        tree.settle();
        assertEquals(term, tree.hierarchy(0).view().memberships().getFirst().term());
    }

    @Test
    void groupsOfJobsElectLeadersAndDisappear() {
        use(grown(SERVERS, 8, true));
        int[] jobs = jobs(30);
        tree.settle();
        assertTrue(IntStream.of(jobs).anyMatch(job -> tree.hierarchy(job).isElected()));
        assertEquals(ids(0, 1, 2), voters(tree.leading(2).getFirst()));
        IntStream.of(jobs).forEach(swarm::crash);
        assertFalse(swarm.until(this::isLeaderless, 10 * SECOND));
        assertFalse(swarm.until(() -> !tree.hierarchy(0).view().lost().isEmpty(), 30 * SECOND));
        tree.settle();
    }

    @Test
    void aLastingMemberTakesOverAGroupOfJobs() {
        use(grown(1, 128, true));
        int[] jobs = jobs(12);
        swarm.act(0, agent -> agent.leave(swarm.nowNanos(), 0));
        swarm.run(10 * SECOND);
        swarm.crash(0);
        assertEquals(1, tree.leading(1).size());
        int server = swarm.join(jobs[0]);
        swarm.run(10 * SECOND);
        assertEquals(List.of(server), tree.leading(1));
        assertEquals(ids(server), voters(server));
    }

    @Test
    void aNewcomerIsReadyAtOnceHoweverManyLastingMembersHaveDied() {
        for (int round = 0; round < 20; round++) {
            int[] dying = {start(swarm.join(0)), start(swarm.join(0))};
            swarm.run(2 * SECOND);
            IntStream.of(dying).forEach(swarm::crash);
            assertTrue(swarm.until(() -> swarm.allSeeAlive(0, 1, 2), 20 * SECOND));
            swarm.run(2 * SECOND);
        }
        Agent newcomer = swarm.agent(swarm.join(0));
        assertTrue(swarm.until(() -> newcomer.sync().isReady(), SECOND / 2));
        assertEquals(40, newcomer.roster().dead());
        assertEquals(swarm.agent(0).state().root(), newcomer.state().root());
    }

    @Test
    void aJobIsReadyAtOnceWithEarlierWritesWhileOthersComeAndGo() {
        int slow = 0;
        for (int i = 0; i < 60; i++) {
            Entry written = ((Outcome.Written) swarm.put(0, "key" + i, "value")).entry();
            swarm.run(20 * MILLI);
            int job = swarm.joinEphemeral(0);
            slow += swarm.until(() -> swarm.agent(job).sync().isReady(), 250 * MILLI) ? 0 : 1;
            assertTrue(swarm.until(() -> swarm.agent(job).sync().isReady(), 2 * SECOND));
            assertTrue(swarm.stores(job, written));
            tree.publish(job, FactNames.TAGS, Bytes.utf8("{}"));
            swarm.run(100 * MILLI);
            if (i >= 10) {
                swarm.crash(job - 10);
            }
        }
        assertTrue(slow <= 6, slow + " jobs were slow");
    }
}
