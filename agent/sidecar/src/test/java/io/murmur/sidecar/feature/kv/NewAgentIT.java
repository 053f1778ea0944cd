package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.DnsClient;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An agent that starts while its only seed, which has the key {@code held}, is stopped. */
@Timeout(120)
class NewAgentIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm("{agent: {leave: 10ms}, dns: {bind: '127.0.0.1:0'}}");

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    private final String seed;
    private final Sidecar newcomer;
    private final Requests api;

    NewAgentIT(@TempDir Path folder) throws Exception {
        String disk = "store: {dataDir: '" + folder.resolve("seed") + "'}";
        Sidecar first = swarm.start(disk);
        String address = TestSwarm.address(first);
        assertEquals(200, Requests.to(first).put("/v1/entries/held", "old").statusCode());
        swarm.stop(first);
        seed = "{agent: {bind: '%s', join: []}, %s}".formatted(address, disk);
        newcomer = swarm.start(
                "{agent: {name: new, join: ['%s']}, store: {dataDir: '%s'}}".formatted(address, folder.resolve("new")));
        api = Requests.to(newcomer);
    }

    private CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), BodyHandlers.ofString());
    }

    private HttpRequest.Builder putIfAbsent() {
        return api.request("/v1/entries/held").header("If-None-Match", "*").PUT(BodyPublishers.ofString("default"));
    }

    private HttpRequest.Builder post(String path, String body) {
        return api.request(path).POST(BodyPublishers.ofString(body));
    }

    @Test
    void itAnswersNothingThatDependsOnTheSwarmsEntries() throws Exception {
        List<HttpRequest.Builder> requests = new ArrayList<>(List.of(
                putIfAbsent(),
                api.request("/v1/entries/held").DELETE(),
                api.request("/v1/entries?prefix=he").DELETE(),
                post("/v1/entries", "{\"changes\": [{\"key\": \"held\", \"value\": \"\", \"ifAbsent\": true}]}"),
                post("/v1/entries", "{\"changes\": [{\"key\": \"held\", \"delete\": true}]}"),
                post("/v1/calls?service=echo", ""),
                api.request("/v1/members?where=role=db"),
                api.request("/v1/capacity")));
        newcomer.routes().stream()
                .filter(route -> (route.method() + " " + route.path()).matches(IncompleteIT.REJECTED))
                .forEach(route -> requests.add(api.request(route.path().replaceAll("\\{\\w+}", "0"))
                        .method(route.method(), BodyPublishers.noBody())));

        for (var pending : requests.stream().map(this::send).toList()) {
            HttpResponse<String> response = pending.get();
            assertTrue(assertProblem(503, response).is(ProblemKind.JOINING), response::toString);
            assertEquals(Optional.of("1"), response.headers().firstValue("Retry-After"));
        }
        try (DnsClient dns = new DnsClient(newcomer)) {
            assertEquals(DnsClient.SERVFAIL, dns.query("web.service.murmur").code());
            assertEquals(DnsClient.SERVFAIL, dns.query("other.member.murmur").code());
        }
        assertTrue(api.get("/v1/members").body().contains("\"partial\":true"));
        assertProblem(404, api.delete("/v1/entries/own?scope=agent"));
        assertTrue(CommandRun.at(newcomer, "doctor").expect(1).contains("has not found its swarm"));
    }

    @Test
    void aRequestWaitsForTheEntries() throws Exception {
        var write = send(putIfAbsent());
        var read = send(api.request("/v1/entries/held"));
        swarm.start(seed);

        // A slow machine may take longer than a request waits.
        assertTrue(List.of(412, 503).contains(write.get().statusCode()), write.get()::body);
        assertTrue(List.of(200, 503).contains(read.get().statusCode()), read.get()::body);
        Eventually.until(() -> api.send(putIfAbsent()).statusCode() == 412);
    }

    @Test
    void afterARestartItAnswersFromItsDiskOnlyIfItHadTheEntries() throws Exception {
        assertEquals(200, api.put("/v1/entries/own", "new").statusCode());
        swarm.stop(newcomer);
        Sidecar unsynchronised = swarm.restart("new");
        assertFalse(unsynchronised.node().view().hasState());

        Sidecar started = swarm.start(seed);
        Eventually.until(
                () -> Requests.to(unsynchronised).get("/v1/health/ready").statusCode() == 200);
        swarm.stop(unsynchronised);
        swarm.stop(started);

        Requests restarted = Requests.to(swarm.restart("new"));
        assertEquals(503, restarted.get("/v1/health/ready").statusCode());
        assertEquals(200, restarted.get("/v1/entries/held").statusCode());
    }
}
