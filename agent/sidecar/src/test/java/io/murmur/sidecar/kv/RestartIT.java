package io.murmur.sidecar.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.swarm.TreeDocuments.LeaderDocument;
import io.murmur.sidecar.swarm.TreeDocuments.TreeDocument;
import io.murmur.sidecar.testing.Eventually;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Agents of a hierarchical swarm that have a data directory rejoin their group after a restart. */
@Timeout(120)
class RestartIT {
    private final TestSwarm fixture = new TestSwarm();
    private final List<Sidecar> swarm = new ArrayList<>();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void stop() {
        fixture.close();
    }

    /** Three agents are one group, and nine are at least three. */
    @ParameterizedTest
    @ValueSource(ints = {3, 9})
    void agentsKeepTheirGroupAcrossSingleAndFullRestarts(int agents) throws Exception {
        for (int i = 0; i < agents; i++) {
            swarm.add(start(i, "127.0.0.1:0"));
        }
        fixture.awaitTree();
        List<String> groups = new ArrayList<>();
        for (Sidecar sidecar : swarm) {
            groups.add(group(sidecar));
            Requests.to(sidecar).put("/v1/entries/greeting?scope=group", groups.getLast());
        }
        for (Sidecar sidecar : swarm) {
            Eventually.until(() -> entries(sidecar).contains(group(sidecar)));
        }

        restart(List.of(1));
        assertGroups(groups);
        fixture.awaitTree();
        long term = awaitLeaderTerm();
        assertGroups(groups);

        restart(IntStream.range(0, agents).boxed().toList());
        assertGroups(groups);
        fixture.awaitTree();
        assertTrue(awaitLeaderTerm() >= term, "terms never decrease");
        assertGroups(groups);
    }

    /** Asserts that each agent is in its group, and has that group's entry. */
    private void assertGroups(List<String> groups) throws Exception {
        for (int i = 0; i < swarm.size(); i++) {
            assertEquals(groups.get(i), group(swarm.get(i)));
            assertTrue(entries(swarm.get(i)).contains(groups.get(i)));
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
        return fixture.start(fixture.config(
                TestSwarm.TREE, """
                agent: {name: agent-%d, bind: '%s', join: [%s]}
                store: {dataDir: '%s', interval: 100ms}
                api: {watchHistory: 16, watchersMax: 8}
                """.formatted(index, address, seed, directory.resolve("agent-" + index))));
    }

    /** Waits until exactly one agent acts as leader of the first agent's group, and returns its term. */
    private long awaitLeaderTerm() throws Exception {
        List<LeaderDocument> acting;
        do {
            acting = new ArrayList<>();
            for (Sidecar sidecar : swarm) {
                LeaderDocument seen =
                        Json.read(Requests.to(sidecar).get("/v1/leader").body(), LeaderDocument.class);
                if (seen.acts() && group(swarm.getFirst()).equals(seen.group())) {
                    acting.add(seen);
                }
            }
        } while (acting.size() != 1);
        return acting.getFirst().term();
    }

    private static String group(Sidecar agent) throws IOException, InterruptedException {
        TreeDocument tree = Json.read(Requests.to(agent).get("/v1/tree").body(), TreeDocument.class);
        return tree.groups().getFirst().group();
    }

    private static String entries(Sidecar agent) throws IOException, InterruptedException {
        return Requests.to(agent).get("/v1/entries?scope=group&prefix=greeting").body();
    }
}
