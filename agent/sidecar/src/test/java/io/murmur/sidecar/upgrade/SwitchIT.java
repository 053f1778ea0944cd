package io.murmur.sidecar.upgrade;

import static io.murmur.sidecar.upgrade.MixedAgents.FLAT;
import static io.murmur.sidecar.upgrade.MixedAgents.TREE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.api.http.Events;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A running flat swarm of real agents becomes a tree by a rolling restart. */
@Timeout(600)
class SwitchIT {
    private static final int AGENTS = 7;
    private static final int LAST = AGENTS - 1;

    private static void startFlat(MixedAgents agents) throws Exception {
        for (int agent = 0; agent < AGENTS; agent++) {
            agents.start(agent, FLAT, 0);
        }
        agents.awaitServices();
    }

    private static void switchAgent(MixedAgents agents, int agent) throws Exception {
        agents.leave(agent);
        agents.start(agent, TREE, agent == LAST ? 0 : LAST);
    }

    @Test
    @Tag("slow")
    void bothSidesStayOneSwarm(@TempDir Path folder) throws Exception {
        try (MixedAgents agents = new MixedAgents(folder)) {
            startFlat(agents);
            agents.api(0).put("/v1/entries/lease?lifetime=owner", "1");
            for (int agent = 0; agent < LAST - 1; agent++) {
                switchAgent(agents, agent);
            }
            agents.awaitServices();
            agents.awaitEntry("lease", 200);
            assertCrosses(agents, 1, LAST);
            assertCrosses(agents, LAST, 1);
            awaitTrouble(agents, true);
            assertTrue(agents.get(1, "/v1/members")
                    .path("coverage")
                    .path("partial")
                    .asBoolean());
            assertTrue(agents.get(1, "/v1/count?partial=true").path("partial").asBoolean());

            agents.kill(LAST - 1);
            agents.kill(0);
            agents.awaitServices();
            agents.awaitEntry("lease", 404);

            agents.start(0, TREE, LAST);
            agents.start(LAST - 1, TREE, LAST);
            switchAgent(agents, LAST);
            agents.awaitTree();
            agents.awaitServices();
        }
    }

    @Test
    @Tag("campaign")
    void theSwitchEndsByItself(@TempDir Path folder) throws Exception {
        try (MixedAgents agents = new MixedAgents(folder)) {
            startFlat(agents);
            for (int agent = 0; agent < AGENTS; agent++) {
                switchAgent(agents, agent);
            }
            agents.awaitTree();
            awaitTrouble(agents, false);
            agents.awaitServices();
        }
    }

    private static void assertCrosses(MixedAgents agents, int from, int to) throws Exception {
        String name = "from-" + from;
        agents.api(from).put("/v1/entries/" + name, "1");
        agents.awaitEntry(name, 200);
        agents.api(to).delete("/v1/entries/" + name);
        agents.awaitEntry(name, 404);
        try (Events events = agents.api(to).events("/v1/events?name=" + name, null)) {
            assertEquals("ready", events.next().name());
            var request = agents.api(from).request("/v1/events/" + name).POST(BodyPublishers.noBody());
            assertEquals(2, agents.api(from).send(request).statusCode() / 100);
            assertEquals("event", events.next().name());
        }
    }

    private static void awaitTrouble(MixedAgents agents, boolean raised) throws Exception {
        agents.awaitAll("the trouble is " + (raised ? "raised" : "cleared"), agent -> {
            String troubles = agents.get(agent, "/v1/health").path("troubles").toString();
            return troubles.contains("topology") == raised ? "" : "has " + troubles;
        });
    }
}
