package io.murmur.sidecar.kv;

import static io.murmur.sidecar.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.http.Requests;
import io.murmur.sidecar.kv.EntryDocuments.EntriesDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An agent that holds as much as it may. */
class FullIT {
    private static final String CONFIGURATION = """
            agent:
              bind: 127.0.0.1:0
              leave: 10ms
            api:
              bind: 127.0.0.1:0
            limits:
              state: 40KiB
              contents: 100KiB
            """;

    @Test
    void aFullAgentRefusesWritesSaysSoAndGoesOnAnswering() throws Exception {
        Config config = ConfigReader.read("test", CONFIGURATION, Map.of());
        Keyring keyring = Keyring.of("it", List.of(Keyring.generate(new SecureRandom())));
        try (Sidecar sidecar = Sidecar.start(config, keyring, "test", List.of())) {
            Requests api = Requests.to(sidecar);
            String value = "x".repeat(10_000);
            for (int i = 0; i < 4; i++) {
                assertEquals(200, api.put("/v1/entries/" + i, value).statusCode());
            }
            assertProblem(507, api.put("/v1/entries/4", value));
            assertEquals(200, api.put("/v1/entries/long", "x".repeat(60_000)).statusCode());
            assertProblem(507, api.put("/v1/entries/longer", "x".repeat(60_001)));
            assertTrue(saysThatItIsFull(api), "in time");
            assertEquals(200, api.put("/v1/entries/0", "short").statusCode(), "it takes what needs no room");
            assertEquals(200, api.delete("/v1/entries/1").statusCode());
            assertEquals(200, api.put("/v1/entries/4", value).statusCode());
            EntriesDocument list = Json.read(api.get("/v1/entries").body(), EntriesDocument.class);
            assertEquals(5, list.entries().size());
        }
    }

    private static boolean saysThatItIsFull(Requests api) throws Exception {
        long end = System.nanoTime() + 20_000_000_000L;
        boolean says = false;
        while (!says && System.nanoTime() < end) {
            says = api.get("/v1/health").body().contains("the agent is full");
        }
        return says;
    }
}
