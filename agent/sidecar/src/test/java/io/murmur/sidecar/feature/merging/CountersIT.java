package io.murmur.sidecar.feature.merging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.feature.merging.CounterDocuments.CounterDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.InBothTopologies;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;

class CountersIT extends InBothTopologies {
    private static final String NAME = "jobs/été 100%";

    @Override
    protected void startAgents() {
        swarm.start();
        swarm.start();
        swarm.awaitMembers();
    }

    /** The id makes it safe to retry while the agent refuses writes or a copy is late. */
    private static void add(Sidecar agent, String amount, String id) {
        Eventually.until(() -> CommandRun.at(agent, "counter", "add", NAME, amount, "--id", id, "--copies", "2")
                        .code()
                == 0);
    }

    @Test
    void additionsAtTwoAgentsAddUpAtBothAndAreWatchedAndProved() throws Exception {
        Sidecar first = swarm.agents().getFirst();
        Sidecar second = swarm.agents().getLast();
        try (Events events = Requests.to(second).events("/v1/counters/" + Client.escaped(NAME) + "/watch", null)) {
            assertEquals(
                    BigInteger.ZERO,
                    Json.read(events.next().data(), CounterDocument.class).value());
            add(first, "10", "a");
            add(first, "10", "a");
            assertEquals(
                    BigInteger.TEN,
                    Json.read(events.next().data(), CounterDocument.class).value());
        }
        add(second, "-3", "b");
        for (Sidecar agent : swarm.agents()) {
            Eventually.until(() ->
                    CommandRun.at(agent, "counter", "get", NAME).out().strip().equals("7"));
        }
        assertEquals(
                List.of("7", "verified: 2 parts are under the swarm root, with valid signatures"),
                CommandRun.at(first, "counter", "get", NAME, "--verify")
                        .expect(0)
                        .lines()
                        .toList());
        assertTrue(CommandRun.at(first, "counter", "get", NAME, "--root", "00".repeat(32))
                .expectError(1)
                .contains("NOT PROVED"));
        assertEquals(NAME, CommandRun.at(second, "counter").expect(0).strip());
    }
}
