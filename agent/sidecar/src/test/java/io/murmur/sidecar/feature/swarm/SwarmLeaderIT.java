package io.murmur.sidecar.feature.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.swarm.MemberDocuments.LostDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.LeaderDocument;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The leader of the swarm and its lost groups, as applications and operators see them in a tree of two groups. */
@Timeout(120)
class SwarmLeaderIT {
    private static final String TOP = "/v1/leader?level=top";

    @AutoClose
    private final TestSwarm swarm = new TestSwarm();
    /** The agents that know the top as a unit of three voters. */
    private final Set<Integer> votersAtTop = ConcurrentHashMap.newKeySet();

    private static LeaderDocument top(Sidecar agent) throws Exception {
        return Json.read(Requests.to(agent).get(TOP).body(), LeaderDocument.class);
    }

    private static List<LostDocument> lost(Sidecar agent) throws Exception {
        return Objects.requireNonNull(top(agent).lostGroups());
    }

    /** Waits until one agent acts and is named by all, and the other two voters could replace it. */
    private Sidecar awaitLeader() throws Exception {
        List<Sidecar> acting = new ArrayList<>();
        Eventually.until(() -> {
            acting.clear();
            Set<String> named = new HashSet<>();
            for (Sidecar agent : swarm.agents()) {
                LeaderDocument top = top(agent);
                named.add((top.leader() == null ? "none" : top.leader().id()) + " " + top.token());
                if (top.acts()) {
                    acting.add(agent);
                }
            }
            return acting.size() == 1 && named.size() == 1 && votersAtTop.size() >= 3;
        });
        return acting.getFirst();
    }

    private Observer voter(int number) {
        return new Observer() {
            @Override
            public void event(Event event) {
                if (event instanceof TreeEvent.Elected(int level, long _, ElectionEvent.Configured(var configuration))
                        && level == 1
                        && configuration.members().size() == 3) {
                    votersAtTop.add(number);
                }
            }
        };
    }

    private void start(String yaml) {
        swarm.startTree(6, _ -> yaml, this::voter);
    }

    @Test
    void aWatchReportsTheNextLeaderInAHigherTerm() throws Exception {
        start("{}");
        Sidecar leader = awaitLeader();
        LeaderDocument before = top(leader);
        assertNotNull(before.leaseEndsMillis());
        // The leader's own group may lose its quorum with it, and would then hear nothing from the top.
        Sidecar other = swarm.groups().stream()
                .filter(group -> !group.contains(leader))
                .findFirst()
                .orElseThrow()
                .getLast();
        Requests.assertProblem(400, Requests.to(other).get("/v1/leader?level=middle"));
        try (Events events = Requests.to(other).events("/v1/leader/watch?level=top", null)) {
            LeaderDocument now = Json.read(events.next().data(), LeaderDocument.class);
            assertEquals(before.token(), now.token());
            assertFalse(now.acts());

            swarm.stop(leader);
            while (now.leader() == null || now.term() == before.term()) {
                now = Json.read(events.next().data(), LeaderDocument.class);
            }
            assertTrue(now.term() > before.term());
            // A stalled machine may begin a generation. TopScenarioTest shows that a failover alone does not.
            assertTrue(Objects.requireNonNull(now.token()) > Objects.requireNonNull(before.token()));
            assertNotEquals(
                    Objects.requireNonNull(before.leader()).id(), now.leader().id());
        }
    }

    @Test
    @Tag("slow")
    void aLostGroupIsATroubleAndRunsHandlersUntilAnyAgentForgetsIt(@TempDir Path folder) throws Exception {
        Path log = folder.resolve("handlers");
        String run = "[sh, -c, 'echo $MURMUR_ON $MURMUR_GROUP $MURMUR_OUTCOME >> " + log + "']";
        start("events: {handlers: [{on: group-lost, run: " + run + "}, {on: group-resolved, run: " + run + "}]}");
        Sidecar leader = awaitLeader();
        List<Sidecar> doomed = swarm.groups().stream()
                .filter(group -> !group.contains(leader))
                .findFirst()
                .orElseThrow();
        String id = Encodings.hex(
                Objects.requireNonNull(doomed.getFirst().node().view().leadership())
                        .group());
        swarm.kill(doomed);

        for (Sidecar agent : swarm.agents()) {
            Eventually.until(() -> agent.node().troubles().reason(Trouble.LOST).contains(id));
            assertEquals(
                    List.of(id), lost(agent).stream().map(LostDocument::group).toList());
            assertEquals(200, Requests.to(agent).get("/v1/health/ready").statusCode());
        }
        Requests follower = Requests.to(swarm.agents().getLast());
        Requests.assertProblem(404, follower.delete("/v1/groups/0123456789abcdef"));
        assertEquals(200, follower.delete("/v1/groups/" + id).statusCode());
        for (Sidecar agent : swarm.agents()) {
            Eventually.until(() -> agent.node().troubles().reason(Trouble.LOST).isEmpty());
            assertEquals(List.of(), lost(agent));
        }
        Eventually.until(() -> Files.exists(log)
                && Files.readAllLines(log).size() == 2 * swarm.agents().size());
        assertEquals(
                Set.of("group-lost " + id, "group-resolved " + id + " forgotten"), Set.copyOf(Files.readAllLines(log)));
    }

    @Test
    @Tag("slow")
    void anAgentWhoseGroupHasNoQuorumHasATroubleAndNamesNoLeader() throws Exception {
        List<Sidecar> agents = List.copyOf(swarm.startTree(3, "{}"));
        Sidecar last = agents.getLast();
        Eventually.until(() -> top(last).leader() != null);
        agents.subList(0, 2).forEach(agent -> agent.node().kill());
        Eventually.until(() -> last.node().troubles().reason(Trouble.TREE).contains("its group has no leader"));
        assertNull(top(last).leader());
        assertEquals(200, Requests.to(last).get("/v1/health/ready").statusCode());
    }
}
