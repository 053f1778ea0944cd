package io.murmur.sidecar.feature.swarm;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.swarm.TreeDocuments.CountDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.GroupDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.LeaderDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.NodeDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.TreeDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A hierarchical swarm of real agents on loopback, as applications see it. */
@Timeout(120)
class TreeIT {
    private static final int AGENTS = 5;

    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    @Test
    void aGroupHasOneActingLeaderAndReplacesItWhenItDies() throws Exception {
        start("hierarchical", AGENTS);
        for (Sidecar sidecar : swarm.agents()) {
            await(sidecar, "/v1/members", "\"live\":" + AGENTS);
        }
        watchUntil(swarm.agents(), document -> document.leader() != null);
        awaitWholeGroup();
        for (Sidecar sidecar : swarm.agents()) {
            awaitCount(sidecar, AGENTS);
        }

        Sidecar leader = awaitLeader(swarm.agents());
        long term = leader(leader).term();
        List<Sidecar> rest =
                swarm.agents().stream().filter(one -> one != leader).toList();
        leader.node().kill();
        watchUntil(rest, document -> document.leader() != null && document.term() > term);
        watchUntil(List.of(awaitLeader(rest)), LeaderDocument::acts);

        Requests.to(rest.getFirst()).put("/v1/entries/greeting", "hello");
        for (Sidecar sidecar : rest) {
            await(sidecar, "/v1/entries?prefix=greeting", "\"hello\"");
        }
        assertCommandsShowTree(awaitLeader(rest));
        for (Sidecar sidecar : rest) {
            CountDocument count = awaitCount(sidecar, AGENTS - 1);
            assertEquals(0, count.height());
            awaitHolders(sidecar, AGENTS - 1);
        }
    }

    /** Waits until this agent reports the given count, not as partial, and full convergence. */
    private static CountDocument awaitCount(Sidecar agent, int agents) throws Exception {
        return Eventually.read(
                () -> Json.read(Requests.to(agent).get("/v1/count").body(), CountDocument.class),
                count -> count.live() == agents && Double.valueOf(1).equals(count.share()) && !count.partial());
    }

    /** Waits until all agents are known to have the entry, then checks the command's output. */
    private static void awaitHolders(Sidecar agent, int agents) throws Exception {
        await(agent, "/v1/count/greeting", "\"holders\":" + agents);
        String out = CommandRun.at(url(agent), "count", "--key", "greeting").expect(0);
        assertTrue(out.startsWith(agents + " agents in 1 group:"), out);
        assertTrue(out.contains(agents + " hold it"), out);
    }

    private static String url(Sidecar agent) {
        return "http://" + CommandRun.api(agent);
    }

    /** Waits until the acting leader counts all agents and has the others as deputies, then checks its view. */
    private void awaitWholeGroup() throws Exception {
        int members = swarm.agents().size();
        TreeDocument tree = Eventually.read(() -> tree(awaitLeader(swarm.agents())), seen -> {
            GroupDocument own = seen.groups().getFirst();
            var summary = own.summary();
            return own.acts()
                    && summary != null
                    && summary.live() == members
                    && own.deputies().size() >= members - 1;
        });
        GroupDocument group = tree.groups().getFirst();
        assertEquals("leader", group.role());
        assertFalse(tree.cutOff());
        assertEquals(tree.self(), group.leader());
        assertEquals(members, group.members());
    }

    private static void assertCommandsShowTree(Sidecar agent) {
        String out = CommandRun.at(url(agent), "tree").expect(0);
        assertTrue(out.contains(agent.node().self().name()), out);
        assertTrue(out.contains(", this agent"), out);
        CommandRun.at(url(agent), "leader").expect(0);
        CommandRun.at(url(agent), "leader", "--watch", "--count", "1").expect(0);
    }

    @Test
    void aFlatSwarmHasNoTree() throws Exception {
        start("flat", 1);
        Requests api = Requests.to(swarm.agents().getFirst());
        for (String path : List.of("/v1/tree", "/v1/leader", "/v1/leader/watch")) {
            assertEquals(
                    "urn:murmur:problem:flat", assertProblem(404, api.get(path)).type());
        }
    }

    @Test
    void aFlatSwarmIsCountedByTheRoster() throws Exception {
        start("flat", 2);
        for (Sidecar sidecar : swarm.agents()) {
            await(sidecar, "/v1/count", "\"live\":2");
        }
        assertProblem(404, Requests.to(swarm.agents().getFirst()).get("/v1/count/nothing"));
        assertProblem(400, Requests.to(swarm.agents().getFirst()).get("/v1/count?key=nothing"));
    }

    @Test
    void anAgentWithoutAGroupCannotCount() throws Exception {
        start("hierarchical", 1);
        Sidecar orphan = startOrphan();
        assertEquals(
                "urn:murmur:problem:uncounted",
                assertProblem(503, Requests.to(orphan).get("/v1/count")).type());
    }

    /** Starts an agent whose only seed is dead. */
    private Sidecar startOrphan() throws Exception {
        swarm.agents().getFirst().node().kill();
        start("hierarchical", 1);
        return swarm.agents().getLast();
    }

    @Test
    @Tag("slow")
    void aWatchReportsThatAnIsolatedLeaderStopsActing() throws Exception {
        start("hierarchical", 3);
        for (Sidecar sidecar : swarm.agents()) {
            await(sidecar, "/v1/members", "\"live\":3");
        }
        awaitWholeGroup();
        Sidecar leader = awaitLeader(swarm.agents());
        try (Events events = Requests.to(leader).events("/v1/leader/watch", null)) {
            LeaderDocument first = Json.read(events.next().data(), LeaderDocument.class);
            assertTrue(first.acts());
            swarm.agents().stream()
                    .filter(one -> one != leader)
                    .forEach(one -> one.node().kill());
            LeaderDocument last = first;
            while (last.acts()) {
                last = Json.read(events.next().data(), LeaderDocument.class);
            }
            assertEquals(null, last.leaseEndsMillis());
        }
        assertFalse(leader(leader).acts());
    }

    /** Waits until the agents are in one term, whose leader acts. A stall can replace it, so use the result at once. */
    private static Sidecar awaitLeader(List<Sidecar> agents) {
        List<LeaderDocument> views = Eventually.read(
                () -> agents.stream().map(TreeIT::leader).toList(),
                all -> all.stream().anyMatch(LeaderDocument::acts)
                        && all.stream().allMatch(view -> view.leader() != null)
                        && all.stream().map(LeaderDocument::term).distinct().count() == 1);
        assertEquals(
                1,
                views.stream()
                        .map(LeaderDocument::leader)
                        .map(TreeIT::id)
                        .distinct()
                        .count());
        List<LeaderDocument> acting =
                views.stream().filter(LeaderDocument::acts).toList();
        assertEquals(1, acting.size());
        assertTrue(acting.getFirst().leads());
        return agents.get(views.indexOf(acting.getFirst()));
    }

    private static TreeDocument tree(Sidecar agent) throws Exception {
        return Json.read(Requests.to(agent).get("/v1/tree").body(), TreeDocument.class);
    }

    // --- the swarm -------------------------------------------------------------------------------------------------

    private void start(String topology, int agents) {
        for (int i = 0; i < agents; i++) {
            swarm.start("{swarm: {topology: " + topology + "}, api: {watchHistory: 16, watchersMax: 8}}");
        }
    }

    /** Blocks until each agent's watch reports a matching document. */
    private static void watchUntil(List<Sidecar> agents, Predicate<LeaderDocument> expected)
            throws IOException, InterruptedException {
        for (Sidecar agent : agents) {
            try (Events events = Requests.to(agent).events("/v1/leader/watch", null)) {
                LeaderDocument document;
                do {
                    Events.Event event = events.next();
                    assertEquals("leader", event.name());
                    document = Json.read(event.data(), LeaderDocument.class);
                } while (!expected.test(document));
            }
        }
    }

    private static String await(Sidecar agent, String path, String expected) throws Exception {
        return Eventually.read(() -> Requests.to(agent).get(path).body(), body -> body.contains(expected));
    }

    private static LeaderDocument leader(Sidecar agent) {
        try {
            return Json.read(Requests.to(agent).get("/v1/leader").body(), LeaderDocument.class);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String id(NodeDocument node) {
        return node == null ? "" : node.id();
    }
}
