package io.murmur.sidecar.feature.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.kv.EntryDocuments.ConvergenceDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.CountDocument;
import io.murmur.sidecar.testing.TestSwarm;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An agent that has only the entry of a large value is not one of its holders. */
@Timeout(90)
class ValueHoldersIT {
    private static final String EAGER = "x".repeat(20_000);
    private static final String ON_DEMAND = "y".repeat(40_000);
    private static final String SETTINGS = "gossip: {contentMax: 32KiB}";

    private final TestSwarm swarm = new TestSwarm();

    @AfterEach
    void stop() {
        swarm.close();
    }

    private void write() {
        swarm.at(0, "put", "eager", EAGER).expect(0);
        swarm.at(0, "put", "huge", ON_DEMAND).expect(0);
        swarm.awaitConvergence();
    }

    private double share(int agent) {
        Eventually.until(() -> convergence(agent, "eager").share() == 1);
        return convergence(agent, "huge").share();
    }

    private ConvergenceDocument convergence(int agent, String key) {
        return Json.read(swarm.at(agent, "convergence", key, "--json").expect(0), ConvergenceDocument.class);
    }

    private int holders(String key) {
        return Objects.requireNonNull(Eventually.read(
                        () -> Json.read(
                                swarm.at(1, "count", "--key", key, "--json").expect(0), CountDocument.class),
                        count -> Objects.requireNonNull(count.coverage()).agents() == swarm.size())
                .holders());
    }

    @Test
    void convergenceInAFlatSwarmCountsTheWriterAndTheReaders() {
        for (int i = 0; i < 3; i++) {
            swarm.start(SETTINGS);
        }
        swarm.awaitMembers();
        write();
        Eventually.until(() -> share(0) == 1 / 3.0 && share(1) == 1 / 3.0);
        swarm.at(2, "get", "huge").expect(0);
        Eventually.until(() -> share(0) == 2 / 3.0 && share(1) == 2 / 3.0);
        assertTrue(swarm.at(0, "convergence", "huge").expect(0).contains("few agents store"));
        assertFalse(swarm.at(0, "convergence", "eager").expect(0).contains("few agents store"));
    }

    @Test
    void aTreeCountsTheWriterAndTheReaders() {
        swarm.startTree(3, SETTINGS);
        write();
        Eventually.until(() -> holders("eager") == 3);
        assertEquals(1, holders("huge"));
        swarm.at(2, "get", "huge").expect(0);
        assertEquals(2, holders("huge"));
        assertTrue(swarm.at(1, "count", "--key", "huge").expect(0).contains("few agents store"));
    }
}
