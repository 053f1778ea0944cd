package io.murmur.sidecar.upgrade;

import static io.murmur.sidecar.upgrade.MixedAgents.FLAT;
import static io.murmur.sidecar.upgrade.MixedAgents.TREE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.testing.Eventually;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real agents of release 0.2 share a swarm with those of this release. */
@Timeout(600)
class EarlierReleaseIT {
    @BeforeAll
    static void needsTheRelease() {
        MixedAgents.oldClassPath();
    }

    @Test
    void bothFindEachOthersServicesInATreeAndLoseThemAfterAKill(@TempDir Path folder) throws Exception {
        try (MixedAgents agents = new MixedAgents(folder)) {
            for (int agent = 0; agent < 9; agent++) {
                if (agent % 4 == 0) {
                    agents.startOld(agent, TREE, 0);
                } else {
                    agents.start(agent, TREE, 0);
                }
            }
            agents.awaitTree();
            Eventually.until(() -> agents.current().values().stream()
                    .noneMatch(agent -> agent.node().view().legacy().isEmpty()));
            agents.awaitServices();

            agents.api(1).put("/v1/entries/first", "1");
            agents.awaitEntry("first", 200);
            assertEquals(1, agents.get(0, "/v1/entries").path("entries").size(), "markers are hidden");

            agents.kill(8);
            agents.awaitServices();
            agents.kill(3);
            agents.awaitServices();
        }
    }

    @Test
    void anOldFlatAgentStaysInASwarmThatBecomesATree(@TempDir Path folder) throws Exception {
        try (MixedAgents agents = new MixedAgents(folder)) {
            agents.startOld(0, FLAT, 0);
            for (int agent = 1; agent <= 3; agent++) {
                agents.start(agent, FLAT, 0);
            }
            agents.awaitServices();
            for (int agent = 1; agent <= 3; agent++) {
                agents.leave(agent);
                agents.start(agent, TREE, 0);
            }
            agents.api(0).put("/v1/entries/flat", "1");
            agents.api(2).put("/v1/entries/tree", "1");
            agents.awaitEntry("flat", 200);
            agents.awaitEntry("tree", 200);
            agents.awaitServices();

            agents.kill(3);
            agents.awaitServices();
            agents.kill(0);
            agents.awaitServices();
        }
    }
}
