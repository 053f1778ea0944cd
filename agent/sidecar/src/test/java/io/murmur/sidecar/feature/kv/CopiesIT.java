package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes that wait for several copies. */
@Timeout(60)
class CopiesIT {

    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    @ParameterizedTest
    @ValueSource(strings = {"flat", "hierarchical"})
    void respondsOnlyOnceTheRequestedCopiesExist(String topology) throws Exception {
        for (int i = 0; i < 3; i++) {
            swarm.start("{swarm: {topology: " + topology + "}, agent: {leave: 10ms}}");
        }
        Requests api = Requests.to(swarm.agents().getFirst());
        Eventually.until(() ->
                Json.read(api.get("/v1/members").body(), MembersDocument.class).live() >= 3);
        for (int length : new int[] {1, 10_000, 100_000}) {
            String path = "/v1/entries/copied-" + length;
            HttpResponse<String> written = api.put(path + "?copies=3&within=30s", "x".repeat(length));
            assertEquals(200, written.statusCode(), written.body());
            for (Sidecar sidecar : swarm.agents()) {
                assertEquals(version(written), version(Requests.to(sidecar).get(path)));
            }
        }
        assertEquals(200, api.delete("/v1/entries/copied-1?copies=3&within=30s").statusCode());
        for (Sidecar sidecar : swarm.agents()) {
            assertProblem(404, Requests.to(sidecar).get("/v1/entries/copied-1"));
        }
        Problem problem = Eventually.read(
                () -> assertProblem(504, api.put("/v1/entries/rare?copies=4&within=300ms", "x")),
                late -> Objects.requireNonNull(late.copies()) >= 3);
        assertEquals(3, problem.copies());
        assertEquals(200, api.get("/v1/entries/rare").statusCode(), "the write stays in effect");
        assertProblem(400, api.put("/v1/entries/rare?copies=0", "x"));
        assertProblem(400, api.put("/v1/entries/rare?copies=2&scope=agent", "x"));
        assertProblem(400, api.put("/v1/entries/rare?copies=2&within=1h", "x"));
    }

    private static String version(HttpResponse<String> response) throws IOException {
        return Json.read(response.body(), EntryDocument.class).version();
    }
}
