package io.murmur.sidecar.kv;

import static io.murmur.sidecar.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigDuration;
import io.murmur.config.HostPort;
import io.murmur.sidecar.http.Documents;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.store.DiskStore;
import io.murmur.sidecar.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.swarm.MemberDocuments.MembersDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An agent's identity is its own, and the identity of a dead agent can be taken out of service. */
@Timeout(120)
class IdentityIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final long PATIENCE_NANOS = 30_000_000_000L;

    private final Keyring keyring = Keyring.of("identity", List.of(Keyring.generate(new SecureRandom())));
    private final List<Sidecar> swarm = new ArrayList<>();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void stop() {
        swarm.forEach(Sidecar::close);
    }

    private Sidecar start(String name, String folder) throws Exception {
        Config base = Config.DEFAULT;
        Config.Api api = base.api();
        List<HostPort> seeds = swarm.isEmpty()
                ? List.of()
                : List.of(new HostPort(
                        "127.0.0.1", swarm.getFirst().node().self().address().port()));
        Config config = base.with(
                        new Config.Agent(name, ANY, "", seeds, base.agent().leave()))
                .with(new Config.Store(
                        folder.isEmpty() ? "" : directory.resolve(folder).toString(), ConfigDuration.parse("100ms")))
                .with(new Config.Api(true, ANY, false, api.bodyMax(), api.writeWait(), 16, 8, api.heartbeat()));
        Sidecar sidecar = Sidecar.start(config, keyring, "test", List.of());
        swarm.add(sidecar);
        return sidecar;
    }

    private void end(Sidecar sidecar) {
        swarm.remove(sidecar);
        sidecar.leave();
    }

    private void copy(String from, String to) throws IOException {
        Files.createDirectories(directory.resolve(to));
        try (Stream<Path> files = Files.list(directory.resolve(from))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(to).resolve(file.getFileName()));
            }
        }
    }

    private static void await(Sidecar agent, String path, String... wanted) throws IOException, InterruptedException {
        long end = System.nanoTime() + PATIENCE_NANOS;
        String body = "";
        while (!Stream.of(wanted).allMatch(body::contains)) {
            assertTrue(System.nanoTime() < end, List.of(wanted) + " not in time: " + body);
            body = Requests.to(agent).get(path).body();
        }
    }

    @Test
    void ofTwoAgentsWithOneFolderTheYoungerIsSilentUntilItIsAloneOrHasAnIdentityOfItsOwn() throws Exception {
        Sidecar first = start("first", "");
        Sidecar original = start("original", "original");
        Requests.to(original).put("/v1/entries/greeting", "hello");
        await(first, "/v1/entries?prefix=greeting", "\"hello\"");
        end(original);
        copy("original", "copy");
        copy("original", "second");

        original = start("original", "original");
        await(original, "/v1/health", "\"lifecycle\":\"ready\"");
        Sidecar twin = start("copy", "copy");
        await(twin, "/v1/health", "\"lifecycle\":\"silent\"", "\"identity\"", "--new-identity");
        await(original, "/v1/health", "\"degraded\"", "\"identity\"");
        assertEquals(200, Requests.to(original).get("/v1/health/ready").statusCode());
        assertEquals(503, Requests.to(twin).get("/v1/health/ready").statusCode());
        assertEquals(200, Requests.to(twin).get("/v1/health/live").statusCode());
        Problem refusal = assertProblem(503, Requests.to(twin).put("/v1/entries/greeting", "ho"));
        assertEquals("urn:murmur:problem:identity", refusal.type());
        assertEquals(
                200, Requests.to(original).put("/v1/entries/greeting", "hi").statusCode());

        end(original);
        await(twin, "/v1/health", "\"lifecycle\":\"ready\"", "\"ok\"", "\"members\":2");
        await(twin, "/v1/entries?prefix=greeting", "\"hi\"");
        await(first, "/v1/members", "\"name\":\"copy\"");
        assertEquals(200, Requests.to(twin).put("/v1/entries/greeting", "ho").statusCode());

        DiskStore.renewIdentity(directory.resolve("second"));
        Sidecar second = start("second", "second");
        assertNotEquals(twin.node().self().id(), second.node().self().id());
        assertTrue(Requests.to(second).get("/v1/entries/greeting").body().contains("\"value\""));
        await(first, "/v1/health", "\"members\":3");
        assertEquals(200, Requests.to(second).get("/v1/health/ready").statusCode());
        assertEquals(200, Requests.to(twin).get("/v1/health/ready").statusCode());
    }

    @Test
    void aDeadMemberCanBeForgottenAndNoOther() throws Exception {
        Sidecar first = start("first", "");
        Sidecar second = start("second", "");
        Sidecar third = start("third", "");
        await(first, "/v1/health", "\"members\":3");
        String id = Documents.hex(third.node().self().id());
        assertProblem(409, Requests.to(first).delete("/v1/members/" + id));
        assertProblem(404, Requests.to(first).delete("/v1/members/1234"));
        assertProblem(404, Requests.to(first).delete("/v1/members/third"));
        swarm.remove(third);
        third.close();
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
