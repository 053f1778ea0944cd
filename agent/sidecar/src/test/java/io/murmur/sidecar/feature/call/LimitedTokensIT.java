package io.murmur.sidecar.feature.call;

import static io.murmur.sidecar.feature.call.Calling.assertKind;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tokens that may serve and call only some services. */
@Timeout(60)
class LimitedTokensIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    private final Path file;
    private final Path audit;
    private final String server;
    private final String rival;
    private final String planner;
    private final Sidecar agent;
    private final Requests api;

    LimitedTokensIT(@TempDir Path folder) {
        file = folder.resolve("tokens");
        audit = folder.resolve("audit");
        server = token("server write --serve llm").out().strip();
        rival = token("rival write --serve llm --call b --call a").out().strip();
        planner = token("planner write --call llm").out().strip();
        agent = swarm.start("api: {tokens: '%s', audit: '%s'}".formatted(file, audit));
        api = Requests.to(agent);
    }

    private CommandRun token(String words) {
        return CommandRun.of(
                Stream.concat(Stream.of("token", "--file", file.toString()), Stream.of(words.split(" ", -1)))
                        .toArray(String[]::new));
    }

    private HttpResponse<String> send(String token, String method, String path) throws Exception {
        return api.send(
                api.request(path).method(method, BodyPublishers.noBody()).header("Authorization", "Bearer " + token));
    }

    private FrameClient open(String query, String token) throws Exception {
        FrameClient client = FrameClient.to(agent);
        assertEquals(101, client.upgrade(query, token));
        return client;
    }

    @Test
    void aLimitedTokenReachesNoOtherServiceAndWritesNothingElse() throws Exception {
        assertTrue(Files.readAllLines(file).get(1).matches("rival write [0-9a-f]{64} serve=llm call=a,b"));
        token("x admin --call llm").expectError(2);
        token("x write --call=").expectError(2);
        for (String path : List.of("calls?service=llm", "call-streams?service=llm", "calls?agent=agent-0")) {
            assertKind("role", send(rival, "POST", "/v1/" + path));
        }
        assertKind("role", send(planner, "GET", "/v1/calls/llm"));
        try (FrameClient worker = FrameClient.to(agent)) {
            assertEquals(403, worker.upgrade("?serve=a", rival));
        }
        assertEquals(200, send(rival, "GET", "/v1/services").statusCode());
        assertKind("bad-request", send(server, "GET", "/v1/calls/llm?tag=about=a,b=c"));
    }

    @Test
    void revokingATokenCancelsItsOpenCalls() throws Exception {
        try (FrameClient worker = open("?serve=llm", server)) {
            var _ = Calling.inBackground(() -> send(planner, "POST", "/v1/calls?service=llm&wait=true&timeout=1h"));
            long id = worker.next(FrameClient.CALL).id();
            Path changed = Files.copy(file, file.resolveSibling("changed"));
            Files.writeString(changed, Files.readString(file).replace("planner", "#"));
            Files.move(changed, file, StandardCopyOption.ATOMIC_MOVE);
            assertEquals(id, worker.next(FrameClient.CANCEL).id());
        }
    }

    @Test
    void aCallIsUntouchedByAnotherTokenAndByChangesToThatToken() throws Exception {
        try (FrameClient worker = open("?serve=llm", server);
                FrameClient caller = open("", planner);
                FrameClient other = open("", rival)) {
            caller.send(FrameClient.CALL, 1, "", "service=llm&wait=true");
            long id = worker.next(FrameClient.CALL).id();
            for (String query : List.of("", "?part=0")) {
                assertKind("call-ended", send(rival, "POST", "/v1/call-responses/" + Encodings.hex(id) + query));
            }
            String workerPath = "/v1/workers/" + Encodings.hex(worker.id);
            assertKind("not-found", send(rival, "DELETE", workerPath));
            other.send(FrameClient.PART, id, "wrong");
            other.send(FrameClient.RESPONSE, id, "wrong");
            other.send(FrameClient.STREAM, 1, "", "service=llm");
            assertTrue(FrameClient.body(other.next(FrameClient.FAILURE)).contains("may not call llm"));

            Path changed = Files.copy(file, file.resolveSibling("changed"));
            Files.writeString(changed, Files.readString(file).replace("call=a,b", "call=a"));
            Files.move(changed, file, StandardCopyOption.ATOMIC_MOVE);
            other.awaitEnd();
            worker.send(FrameClient.RESPONSE, id, "right");
            assertEquals("right", FrameClient.body(caller.next(FrameClient.RESPONSE)));
            assertEquals(204, send(server, "DELETE", workerPath).statusCode());
        }
        for (String line : List.of(".*planner.*\"service\":\"llm\".*", ".*server.*\"serve\":\"llm\".*")) {
            Eventually.until(() -> Files.readAllLines(audit).stream().anyMatch(each -> each.matches(line)));
        }
    }

    @Test
    void aRefusedFrameIsAudited() throws Exception {
        try (FrameClient caller = open("", planner)) {
            caller.send(FrameClient.CALL, 1, "", "service=billing");
            caller.next(FrameClient.FAILURE);
        }
        Eventually.until(() -> Files.readString(audit).contains("\"service\":\"billing\",\"status\":403"));
    }
}
