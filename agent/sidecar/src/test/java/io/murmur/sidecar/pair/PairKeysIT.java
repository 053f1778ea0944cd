package io.murmur.sidecar.pair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.node.NodeSwarm;
import io.murmur.sidecar.testing.Eventually;
import io.murmur.sidecar.testing.TestSwarm;
import org.junit.jupiter.api.Test;

/** Real agents with pair keys. */
class PairKeysIT {
    private static final String PROVEN = "{security: {envelopeMin: 3}}";

    @Test
    void aFlatSwarmFormsAndSpreadsEntries() {
        try (TestSwarm swarm = new TestSwarm()) {
            for (int i = 0; i < 4; i++) {
                swarm.start(PROVEN);
            }
            swarm.awaitMembers();

            assertSpreads(swarm);
            assertEquals(
                    3, swarm.agents().getFirst().node().channel().peers().join().size());
        }
    }

    @Test
    void aTreeFormsAndSpreadsEntries() {
        try (TestSwarm swarm = new TestSwarm()) {
            swarm.startTree(9, PROVEN);

            assertSpreads(swarm);
        }
    }

    private static void assertSpreads(TestSwarm swarm) {
        String key = "key-" + System.nanoTime();
        NodeSwarm.put(swarm.agents().getLast().node(), key, "value");
        Eventually.until(() ->
                swarm.agents().stream().allMatch(agent -> "value".equals(NodeSwarm.text(agent.node(), key))));
    }
}
