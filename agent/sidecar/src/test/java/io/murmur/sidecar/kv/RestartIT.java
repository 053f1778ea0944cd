package io.murmur.sidecar.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.swarm.TreeDocuments.GroupDocument;
import io.murmur.sidecar.swarm.TreeDocuments.LeaderDocument;
import io.murmur.sidecar.swarm.TreeDocuments.TreeDocument;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Agents of a hierarchical swarm that have a data directory rejoin their group after a restart. */
@Timeout(120)
class RestartIT {
    private static final int AGENTS = 3;

    private final TestSwarm fixture = new TestSwarm();
    private final List<Sidecar> swarm = new ArrayList<>();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void agentsKeepTheirGroupAcrossSingleAndFullRestarts() throws Exception {
        for (int i = 0; i < AGENTS; i++) {
            swarm.add(start(i, "127.0.0.1:0"));
        }
        awaitGroup();
        String group = group(swarm.getFirst());
        Requests.to(swarm.getFirst()).put("/v1/entries/greeting?scope=group", "hello");
        for (Sidecar sidecar : swarm) {
            await(sidecar, "/v1/entries?scope=group&prefix=greeting", "\"hello\"");
        }

        restart(List.of(1));
        assertEquals(group, group(swarm.get(1)));
        assertTrue(entries(swarm.get(1)).contains("\"hello\""));
        awaitGroup();
        long term = awaitLeaderTerm();
        assertEquals(group, group(swarm.get(1)));

        restart(List.of(0, 1, 2));
        for (Sidecar sidecar : swarm) {
            assertEquals(group, group(sidecar));
            assertTrue(entries(sidecar).contains("\"hello\""));
        }
        awaitGroup();
        assertTrue(awaitLeaderTerm() >= term, "terms never decrease");
        for (Sidecar sidecar : swarm) {
            assertEquals(group, group(sidecar));
            assertTrue(entries(sidecar).contains("\"hello\""));
        }
    }

    /** Stops all these agents, then restarts them on the same addresses. */
    private void restart(List<Integer> indices) throws Exception {
        List<String> addresses = new ArrayList<>();
        for (int index : indices) {
            Sidecar sidecar = swarm.get(index);
            addresses.add(TestSwarm.address(sidecar));
            fixture.stop(sidecar);
        }
        for (int i = 0; i < indices.size(); i++) {
            swarm.set(indices.get(i), start(indices.get(i), addresses.get(i)));
        }
    }

    private Sidecar start(int index, String address) {
        String seed = index == 0 ? "" : "'" + TestSwarm.address(swarm.getFirst()) + "'";
        return fixture.start("""
                swarm: {topology: hierarchical}
                agent: {name: agent-%d, bind: '%s', join: [%s]}
                store: {dataDir: '%s', interval: 100ms}
                api: {watchHistory: 16, watchersMax: 8}
                """.formatted(index, address, seed, directory.resolve("agent-" + index)));
    }

    /** Waits until every agent knows all group members and the leader. */
    private void awaitGroup() throws Exception {
        for (Sidecar sidecar : swarm) {
            await(sidecar, "/v1/members", "\"live\":" + AGENTS);
            await(sidecar, "/v1/leader", "\"leader\":{");
        }
    }

    /** Waits until exactly one agent acts as leader, and returns its term. */
    private long awaitLeaderTerm() throws Exception {
        List<LeaderDocument> acting;
        do {
            acting = new ArrayList<>();
            for (Sidecar sidecar : swarm) {
                LeaderDocument seen =
                        Json.read(Requests.to(sidecar).get("/v1/leader").body(), LeaderDocument.class);
                if (seen.acts()) {
                    acting.add(seen);
                }
            }
        } while (acting.size() != 1);
        return acting.getFirst().term();
    }

    private static String group(Sidecar agent) throws IOException, InterruptedException {
        TreeDocument tree = Json.read(Requests.to(agent).get("/v1/tree").body(), TreeDocument.class);
        List<GroupDocument> groups = tree.groups();
        assertEquals(1, groups.size());
        return groups.getFirst().group();
    }

    private static String entries(Sidecar agent) throws IOException, InterruptedException {
        return Requests.to(agent).get("/v1/entries?scope=group&prefix=greeting").body();
    }

    private static void await(Sidecar agent, String path, String expected) throws IOException, InterruptedException {
        String body;
        do {
            body = Requests.to(agent).get(path).body();
        } while (!body.contains(expected));
    }
}
