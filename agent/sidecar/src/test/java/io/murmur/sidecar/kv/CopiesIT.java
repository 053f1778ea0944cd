package io.murmur.sidecar.kv;

import static io.murmur.sidecar.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.Requests;
import io.murmur.sidecar.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.swarm.MemberDocuments.MembersDocument;
import io.murmur.sidecar.testing.Eventually;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes that are answered when several agents hold them. */
@Timeout(60)
class CopiesIT {

    private final Keyring keyring = Keyring.of("murmur", List.of(Keyring.generate(new SecureRandom())));
    private final List<Sidecar> swarm = new ArrayList<>();

    @AfterEach
    void stop() {
        swarm.forEach(Sidecar::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"flat", "hierarchical"})
    void anAnswerMeansThatSoManyAgentsHoldTheEntry(String topology) throws Exception {
        for (int i = 0; i < 3; i++) {
            String seed = i == 0
                    ? ""
                    : "127.0.0.1:" + swarm.getFirst().node().self().address().port();
            Config config = ConfigReader.read("test", configuration(topology, seed), Map.of());
            swarm.add(Sidecar.start(config, keyring, "test", List.of()));
        }
        Requests api = Requests.to(swarm.getFirst());
        Eventually.until(() ->
                Json.read(api.get("/v1/members").body(), MembersDocument.class).live() >= 3);
        for (int length : new int[] {1, 10_000, 100_000}) {
            String path = "/v1/entries/copied-" + length;
            HttpResponse<String> written = api.put(path + "?copies=3&within=30s", "x".repeat(length));
            assertEquals(200, written.statusCode(), written.body());
            for (Sidecar sidecar : swarm) {
                assertEquals(version(written), version(Requests.to(sidecar).get(path)));
            }
        }
        assertEquals(200, api.delete("/v1/entries/copied-1?copies=3&within=30s").statusCode());
        for (Sidecar sidecar : swarm) {
            assertProblem(404, Requests.to(sidecar).get("/v1/entries/copied-1"));
        }
        Problem problem = assertProblem(504, api.put("/v1/entries/rare?copies=4&within=300ms", "x"));
        assertEquals(3, problem.copies());
        assertEquals(200, api.get("/v1/entries/rare").statusCode(), "it stays written");
        assertProblem(400, api.put("/v1/entries/rare?copies=0", "x"));
        assertProblem(400, api.put("/v1/entries/rare?copies=2&scope=agent", "x"));
        assertProblem(400, api.put("/v1/entries/rare?copies=2&within=1h", "x"));
    }

    private static String version(HttpResponse<String> answer) throws IOException {
        return Json.read(answer.body(), EntryDocument.class).version();
    }

    private static String configuration(String topology, String seed) {
        return """
            swarm:
              topology: %s
            agent:
              bind: 127.0.0.1:0
              leave: 10ms
              join: [%s]
            api:
              bind: 127.0.0.1:0
            """.formatted(topology, seed);
    }
}
