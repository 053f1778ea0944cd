package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntriesDocument;
import io.murmur.sidecar.testing.TestSwarm;
import org.junit.jupiter.api.Test;

/** An agent at its storage limits. */
class FullIT {
    @Test
    void aFullAgentRejectsWritesReportsItAndKeepsServing() throws Exception {
        try (TestSwarm swarm = new TestSwarm()) {
            Requests api = Requests.to(swarm.start(
                    "{agent: {leave: 10ms}, security: {seals: single}, limits: {state: 40KiB, contents: 100KiB}}"));
            String value = "x".repeat(10_000);
            for (int i = 0; i < 4; i++) {
                assertEquals(200, api.put("/v1/entries/" + i, value).statusCode());
            }
            Eventually.until(() -> api.get("/v1/health").body().contains("the agent is nearly full"));
            assertTrue(api.get("/v1/health").body().contains("limits.state is 40960 bytes"));
            assertProblem(507, api.put("/v1/entries/4", value));
            assertEquals(200, api.put("/v1/entries/long", "x".repeat(60_000)).statusCode());
            assertProblem(507, api.put("/v1/entries/longer", "x".repeat(60_001)));
            Eventually.until(() -> api.get("/v1/health").body().contains("the agent is full"));
            assertEquals(
                    200, api.put("/v1/entries/0", "short").statusCode(), "a write that needs no space is accepted");
            assertEquals(200, api.delete("/v1/entries/1").statusCode());
            assertEquals(200, api.put("/v1/entries/4", value).statusCode());
            EntriesDocument list = Json.read(api.get("/v1/entries").body(), EntriesDocument.class);
            assertEquals(5, list.entries().size());
        }
    }
}
