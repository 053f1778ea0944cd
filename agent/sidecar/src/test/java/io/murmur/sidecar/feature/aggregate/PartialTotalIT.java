package io.murmur.sidecar.feature.aggregate;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PartialTotalIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm("agent: {leave: 10ms}");

    @Test
    @Tag("slow")
    void halfOfASingleGroupIsOnlyAPart() throws Exception {
        List<Sidecar> agents = Stream.generate(() -> swarm.start("swarm: {topology: hierarchical}"))
                .limit(4)
                .toList();
        Sidecar ada = agents.getFirst();
        Requests api = Requests.to(ada);
        CommandRun.soon(ada, "aggregate", "define", "spent");
        Eventually.until(() -> api.get("/v1/count").body().contains("\"live\":4"));
        long group = group(ada);

        swarm.kill(agents.subList(2, 4));
        Eventually.until(
                () -> group(ada) != group && api.get("/v1/members").body().contains("\"partial\":false"));

        for (String path : List.of("/v1/aggregates/spent", "/v1/count")) {
            assertTrue(assertProblem(503, api.get(path)).is(ProblemKind.PARTIAL));
        }
    }

    private static long group(Sidecar agent) {
        return Objects.requireNonNull(agent.node().view().tree()).tree().chain().stream()
                .mapToLong(Descriptor::group)
                .findFirst()
                .orElse(0);
    }

    @Test
    void anAgentWithoutItsPeersGivesASumOrCountOnlyToThoseWhoAcceptAPart() throws Exception {
        Sidecar ada = swarm.start();
        Sidecar ben = swarm.start();
        Requests api = Requests.to(ada);
        CommandRun.at(ada, "aggregate", "define", "spent").expect(0);
        for (Sidecar agent : List.of(ada, ben)) {
            CommandRun.at(agent, "report", "spent", "100").expect(0);
        }
        Eventually.until(() -> api.get("/v1/aggregates/spent").body().contains("\"sum\":200"));

        swarm.kill(List.of(ben));
        Eventually.until(() -> ada.node().view().roster().dead() == 1);

        for (String path : List.of("/v1/aggregates/spent", "/v1/count")) {
            assertTrue(assertProblem(503, api.get(path)).is(ProblemKind.PARTIAL));
            assertTrue(api.get(path + "?partial=true").body().contains("\"partial\":true"));
        }
        assertTrue(
                CommandRun.at(ada, "aggregate", "get", "spent").expectError(1).contains("--partial"));
        assertTrue(CommandRun.at(ada, "count", "--partial").out().startsWith("at least 1 "));
        assertTrue(CommandRun.at(ada, "aggregate", "watch", "spent", "--partial", "--count", "1")
                .out()
                .contains("100"));
    }
}
