package io.murmur.sidecar.feature.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.host.node.MemoryTrouble;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An agent reports the large values that it lacks, and that it has no room for more. */
@Timeout(90)
class ValueTroublesIT {
    private final TestSwarm swarm = new TestSwarm();

    @AfterEach
    void stop() {
        swarm.close();
    }

    private void put(int agent, String key, int number) {
        swarm.at(agent, "put", key, String.valueOf(number).repeat(20_000)).expect(0);
    }

    @Test
    void onlyLiveLargeValuesFillTheStore() {
        Sidecar agent = swarm.start("limits: {contents: 60KiB}");
        MemoryTrouble memory = new MemoryTrouble(agent.node().troubles());
        for (int i = 0; i < 3; i++) {
            put(0, "a", i);
        }
        memory.check(agent.node());
        assertEquals("", agent.node().troubles().reason(Trouble.MEMORY));

        put(0, "b", 3);
        put(0, "c", 4);
        TestSwarm.awaitTrouble(agent, Trouble.MEMORY, "large values is nearly full");
        assertTrue(swarm.at(0, "doctor").expect(1).contains("limits.contents"));
        swarm.at(0, "export").expect(0); // it lacks no entry

        swarm.at(0, "delete", "c").expect(0);
        Eventually.until(() -> agent.node().troubles().reason(Trouble.MEMORY).isEmpty());
    }
}
