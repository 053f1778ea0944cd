package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The retry of an unsaved write fails too, although it finds nothing left to change. */
class UnsavedRetryIT {
    private static final String ELEMENTS = "{\"elements\": [{\"element\": \"b\"}]}";

    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    @Test
    @Tag("thorough")
    void atAJobWithoutItsServer() throws Exception {
        Sidecar server = swarm.start();
        Sidecar job = swarm.start("{ephemeral: true, api: {drain: 1s}}");
        swarm.awaitMembers();
        Requests api = Requests.to(job);
        for (String path : List.of("/v1/entries/key", "/v1/entries/plan%2Fa", "/v1/sets/old/elements/a")) {
            assertEquals(200, api.put(path, "").statusCode());
        }
        swarm.kill(List.of(server));
        List<HttpRequest.Builder> writes = List.of(
                api.request("/v1/entries/key").DELETE(),
                api.request("/v1/entries?prefix=plan/").DELETE(),
                api.request("/v1/sets/old/elements/a").DELETE(),
                api.request("/v1/sets/new").POST(BodyPublishers.ofString(ELEMENTS)),
                api.request("/v1/entries/once").header("If-None-Match", "*").PUT(BodyPublishers.noBody()));

        for (int attempt = 0; attempt < 2; attempt++) {
            assertEquals(List.of(507, 507, 507, 507, 507), statuses(api, writes));
        }
    }

    private static List<Integer> statuses(Requests api, List<HttpRequest.Builder> writes) throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var responses = writes.stream()
                    .map(write -> threads.submit(() -> api.send(write).statusCode()))
                    .toList();
            List<Integer> statuses = new ArrayList<>();
            for (var response : responses) {
                statuses.add(response.get());
            }
            return statuses;
        }
    }
}
