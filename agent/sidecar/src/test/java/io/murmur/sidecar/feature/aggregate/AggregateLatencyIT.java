package io.murmur.sidecar.feature.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.testing.TestSwarm;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures the time from the first of ten agents' reports until each of them has the exact sum, with default settings. */
@Tag("campaign")
@Timeout(170)
class AggregateLatencyIT {
    private static final int AGENTS = 10;

    @ParameterizedTest
    @ValueSource(strings = {"flat", "hierarchical"})
    void tenAgentsHaveTheExactSumWithinTwoSeconds(String topology) throws Exception {
        try (TestSwarm swarm = new TestSwarm()) {
            for (int i = 0; i < AGENTS; i++) {
                swarm.start("{swarm: {topology: %s}}".formatted(topology));
            }
            swarm.awaitMembers();
            List<Requests> agents = swarm.agents().stream().map(Requests::to).toList();
            agents.getFirst().put("/v1/aggregates/disk?with=histogram", "");
            measure(agents, 0); // waits for the definition and the election
            List<Long> millis = new ArrayList<>();
            for (int round = 1; round <= 10; round++) {
                millis.add(measure(agents, round));
            }
            System.out.printf("%s: exact sum at all %d agents after %s ms%n", topology, AGENTS, millis);
            assertTrue(millis.stream().allMatch(each -> each <= 2_000));
        }
    }

    private static long measure(List<Requests> agents, int round) throws Exception {
        long startNanos = System.nanoTime();
        for (int i = 0; i < AGENTS; i++) {
            assertEquals(
                    200,
                    agents.get(i)
                            .put("/v1/aggregates/disk/value", round + "." + i)
                            .statusCode());
        }
        String sum = "\"count\":10,\"sum\":" + (AGENTS * round + 4) + ".5,";
        for (Requests agent : agents) {
            Eventually.until(() -> agent.get("/v1/aggregates/disk").body().contains(sum));
        }
        return (System.nanoTime() - startNanos) / 1_000_000;
    }
}
