package io.murmur.sidecar.feature.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.admin.HealthDocuments.HealthDocument;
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

    private HealthDocument health(int agent) {
        return Json.read(swarm.at(agent, "health", "--json").out(), HealthDocument.class);
    }

    @Test
    void doctorFailsAtEveryMemberUntilAMissingValueIsReplaced() {
        swarm.start();
        Sidecar small = swarm.start("limits: {contents: 1KiB}");
        swarm.awaitMembers();
        put(0, "the-prompt", 1);
        TestSwarm.awaitTrouble(small, Trouble.VALUES, "limits.contents");
        assertEquals(1, health(1).missingValues());
        assertEquals(0, health(0).missingValues());
        assertTrue(swarm.at(1, "health").expect(0).contains("large values missing: 1"));
        assertFalse(swarm.at(1, "health", "--json").out().contains("the-prompt"), "health needs no token");
        assertTrue(swarm.at(1, "doctor").expect(1).contains("Their keys include the-prompt"));
        Eventually.read(() -> swarm.at(0, "doctor"), run -> run.out().contains("values: " + TestSwarm.name(1)))
                .expect(1);

        swarm.at(0, "put", "the-prompt", "short").expect(0);
        Eventually.until(() -> swarm.at(1, "doctor").code() == 0);
        assertEquals(0, health(1).missingValues());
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
        assertTrue(swarm.at(0, "put", "d", "5".repeat(20_000)).expectError(1).contains("delete large values"));
        swarm.at(0, "export").expect(0); // it lacks no entry

        swarm.at(0, "delete", "c").expect(0);
        Eventually.until(() -> agent.node().troubles().reason(Trouble.MEMORY).isEmpty());
    }
}
