package io.murmur.sidecar.feature.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.LeaderDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.TreeDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Agents that have a data directory remember their group and its members after a restart. */
@Timeout(120)
@Tag("slow")
class RestartIT {
    private final TestSwarm fixture = new TestSwarm();
    private final List<Sidecar> swarm = new ArrayList<>();
    private final List<Integer> ports = Ports.free(9);

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void stop() {
        fixture.close();
    }

    /** Three agents are one group, and nine are three. */
    @ParameterizedTest
    @ValueSource(ints = {3, 9})
    void agentsKeepTheirGroupAcrossSingleAndFullRestarts(int agents) throws Exception {
        swarm.addAll(fixture.startTree(agents, this::settings));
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

    @Test
    void aFlatAgentIsPartialUntilItHasAccountedForItsFormerMembers() throws Exception {
        IntStream.range(0, 3).forEach(index -> swarm.add(fixture.start(settings(index))));
        fixture.awaitMembers();
        swarm.forEach(fixture::stop);
        String join = "{agent: {join: ['127.0.0.1:%d']}}";

        Sidecar first = fixture.start(fixture.config(settings(0), join.formatted(ports.get(1))));
        assertTrue(isPartial(first));

        fixture.start(fixture.config(settings(1), join.formatted(ports.get(0))));
        Eventually.until(() -> first.node().view().roster().dead() == 1 && !isPartial(first));
    }

    @Test
    void doctorSaysThatTombstonesAreKeptForAnAgentThatLeftWithItsData() throws Exception {
        for (int index = 0; index < 2; index++) {
            swarm.add(fixture.start(fixture.config(settings(index), "gossip: {tombstone: 1h}")));
        }
        fixture.awaitMembers();
        swarm.getLast().leave();
        Eventually.until(() -> CommandRun.at(swarm.getFirst(), "doctor").out().contains("tombstones: kept for"));
    }

    private static boolean isPartial(Sidecar agent) throws Exception {
        MembersDocument members =
                Json.read(Requests.to(agent).get("/v1/members").body(), MembersDocument.class);
        return Objects.requireNonNull(members.coverage()).partial();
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
        indices.forEach(index -> fixture.stop(swarm.get(index)));
        for (int index : indices) {
            String seed = index == 0 ? "" : "'127.0.0.1:" + ports.getFirst() + "'";
            String join = "{agent: {join: [%s]}}".formatted(seed);
            swarm.set(index, fixture.start(fixture.config(TestSwarm.TREE, settings(index), join)));
        }
    }

    private String settings(int index) {
        return """
                agent: {name: agent-%d, bind: '127.0.0.1:%d'}
                store: {dataDir: '%s', interval: 100ms}
                api: {watchHistory: 16, watchersMax: 8}
                """.formatted(index, ports.get(index), directory.resolve("agent-" + index));
    }

    /** Waits until exactly one agent acts as leader of the first agent's group, and returns its term. */
    private long awaitLeaderTerm() throws Exception {
        return Eventually.read(this::actingLeaders, acting -> acting.size() == 1)
                .getFirst()
                .term();
    }

    private List<LeaderDocument> actingLeaders() throws Exception {
        List<LeaderDocument> acting = new ArrayList<>();
        for (Sidecar sidecar : swarm) {
            LeaderDocument seen =
                    Json.read(Requests.to(sidecar).get("/v1/leader").body(), LeaderDocument.class);
            if (seen.acts() && group(swarm.getFirst()).equals(seen.group())) {
                acting.add(seen);
            }
        }
        return acting;
    }

    private static String group(Sidecar agent) throws IOException, InterruptedException {
        TreeDocument tree = Json.read(Requests.to(agent).get("/v1/tree").body(), TreeDocument.class);
        return tree.groups().getFirst().group();
    }

    private static String entries(Sidecar agent) throws IOException, InterruptedException {
        return Requests.to(agent).get("/v1/entries?scope=group&prefix=greeting").body();
    }
}
