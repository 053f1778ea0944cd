package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import io.murmur.sidecar.host.store.DiskStore;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Duplicate identities, and forgetting dead members. */
@Timeout(120)
class IdentityIT {

    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    @TempDir
    private Path directory = Path.of("");

    private Sidecar start(String name, String dataDir) {
        return swarm.start(
                "{agent: {name: %s}, store: {dataDir: '%s', interval: 100ms}, api: {watchHistory: 16, watchersMax: 8}}"
                        .formatted(name, dataDir.isEmpty() ? "" : directory.resolve(dataDir)));
    }

    private void copy(String from, String to) throws IOException {
        Files.createDirectories(directory.resolve(to));
        try (Stream<Path> files = Files.list(directory.resolve(from))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(to).resolve(file.getFileName()));
            }
        }
    }

    private static void await(Sidecar agent, String path, String... expected) throws Exception {
        var _ = Eventually.read(
                () -> Requests.to(agent).get(path).body(),
                body -> Stream.of(expected).allMatch(body::contains));
    }

    @Test
    @Tag("slow")
    void theYoungerDuplicateIsSilentUntilItIsAloneOrHasANewIdentity() throws Exception {
        Sidecar first = start("first", "");
        Sidecar original = start("original", "original");
        Requests.to(original).put("/v1/entries/greeting", "hello");
        await(first, "/v1/entries?prefix=greeting", "\"hello\"");
        swarm.leave(original);
        copy("original", "copy");
        copy("original", "second");

        original = start("original", "original");
        await(original, "/v1/health", "\"lifecycle\":\"ready\"");
        Sidecar duplicate = start("copy", "copy");
        await(duplicate, "/v1/health", "\"lifecycle\":\"silent\"", "\"identity\"", "--new-identity");
        await(original, "/v1/health", "\"degraded\"", "\"identity\"");
        assertEquals(200, Requests.to(original).get("/v1/health/ready").statusCode());
        assertEquals(503, Requests.to(duplicate).get("/v1/health/ready").statusCode());
        assertEquals(200, Requests.to(duplicate).get("/v1/health/live").statusCode());
        Problem problem = assertProblem(503, Requests.to(duplicate).put("/v1/entries/greeting", "ho"));
        assertEquals("urn:murmur:problem:identity", problem.type());
        assertEquals(
                200, Requests.to(original).put("/v1/entries/greeting", "hi").statusCode());

        swarm.leave(original);
        await(duplicate, "/v1/health", "\"lifecycle\":\"ready\"", "\"ok\"", "\"members\":2");
        await(duplicate, "/v1/entries?prefix=greeting", "\"hi\"");
        await(first, "/v1/members", "\"name\":\"copy\"");
        assertEquals(
                200, Requests.to(duplicate).put("/v1/entries/greeting", "ho").statusCode());

        DiskStore.renewIdentity(directory.resolve("second"));
        Sidecar second = start("second", "second");
        assertNotEquals(duplicate.node().self().id(), second.node().self().id());
        assertTrue(Requests.to(second).get("/v1/entries/greeting").body().contains("\"value\""));
        await(first, "/v1/health", "\"members\":3");
        await(second, "/v1/health", "\"lifecycle\":\"ready\"");
        assertEquals(200, Requests.to(second).get("/v1/health/ready").statusCode());
        assertEquals(200, Requests.to(duplicate).get("/v1/health/ready").statusCode());
    }

    @Test
    void onlyADeadMemberCanBeForgotten() throws Exception {
        Sidecar first = start("first", "");
        Sidecar second = start("second", "");
        Sidecar third = start("third", "");
        await(first, "/v1/health", "\"members\":3");
        String id = Encodings.hex(third.node().self().id());
        assertProblem(409, Requests.to(first).delete("/v1/members/" + id));
        assertProblem(404, Requests.to(first).delete("/v1/members/1234"));
        assertProblem(404, Requests.to(first).delete("/v1/members/third"));
        swarm.stop(third);
        await(first, "/v1/members", "\"status\":\"dead\"");
        MemberDocument forgotten =
                Json.read(Requests.to(first).delete("/v1/members/" + id).body(), MemberDocument.class);
        assertEquals("left", forgotten.status());
        await(second, "/v1/members", "\"status\":\"left\"");
        MembersDocument members =
                Json.read(Requests.to(first).get("/v1/members").body(), MembersDocument.class);
        assertEquals(2, members.live());
    }
}
