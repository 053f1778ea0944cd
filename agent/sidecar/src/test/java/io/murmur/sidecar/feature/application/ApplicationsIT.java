package io.murmur.sidecar.feature.application;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.hierarchical.query.facts.MemberFacts;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.application.ApplicationDocuments.ApplicationDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Writes that end with an application. The Python client's tests kill real processes, flat and in a tree. */
@Timeout(60)
class ApplicationsIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    private record App(Requests agent, Events stream, String id) {
        static App at(Sidecar agent) throws IOException, InterruptedException {
            Events stream = Requests.to(agent).events("/v1/application", null);
            return new App(
                    Requests.to(agent),
                    stream,
                    stream.next("ready", ApplicationDocument.class).id());
        }

        void put(String path, String body) throws IOException, InterruptedException {
            var response = agent.put("/v1/" + path + "?application=" + id, body);
            assertEquals(200, response.statusCode(), response.body());
        }

        /** Returns once the agent has undone the application's writes, which it shows by deleting a last key. */
        void end() throws Exception {
            put("entries/" + id, "last");
            stream.close();
            Eventually.until(() -> agent.get("/v1/entries/" + id).statusCode() == 404);
        }
    }

    private static Map<String, String> tags(Sidecar agent) {
        return agent.registrations().localTags().values();
    }

    private static List<Integer> ports(Sidecar agent) {
        return agent.registrations().localInstances().stream()
                .map(instance -> instance.spec().port())
                .toList();
    }

    @Test
    void whatWasThereReturnsAndLaterWritesStay() throws Exception {
        Sidecar agent = swarm.start("{agent: {tags: {role: idle}}}");
        Requests api = Requests.to(agent);
        api.put("/v1/services/web", "{\"port\": 80}");
        App app = App.at(agent);
        for (String path : List.of(
                "tags/role", "tags/own", "tags/taken", "entries/own", "entries/taken", "aggregates/queue/value")) {
            app.put(path, "1");
            app.put(path, "2");
        }
        app.put("entries/large", "x".repeat(40_000));
        app.put("services/web", "{\"port\": 81}");
        app.put("services/own", "{\"port\": 82}");
        api.put("/v1/tags/taken", "2");
        api.put("/v1/entries/taken?lifetime=ephemeral", "2");
        assertTrue(api.get("/v1/reports").body().contains("queue"));

        app.end();

        assertEquals(Map.of("role", "idle", "taken", "2"), tags(agent));
        assertFalse(api.get("/v1/reports").body().contains("queue"));
        Eventually.until(() -> ports(agent).equals(List.of(80)));
        Eventually.until(() -> api.get("/v1/entries/own").statusCode() == 404);
        Eventually.until(() -> api.get("/v1/entries/large").statusCode() == 404);
        assertEquals(200, api.get("/v1/entries/taken").statusCode());
        for (String path : List.of("tags/a", "entries/a", "aggregates/a/value")) {
            assertEquals(
                    "urn:murmur:problem:no-application",
                    assertProblem(404, api.put("/v1/" + path + "?application=" + app.id, "1"))
                            .type());
        }
        assertProblem(404, api.put("/v1/tags/a?application=", "1"));
    }

    @Test
    void applicationsThatOverlapMayEndInAnyOrder() throws Exception {
        Sidecar agent = swarm.start("{agent: {tags: {role: idle}}}");
        List<App> apps = List.of(App.at(agent), App.at(agent), App.at(agent));
        for (int i = 0; i < apps.size(); i++) {
            apps.get(i).put("tags/role", "v" + i);
        }
        apps.get(0).put("entries/key", "0");
        apps.get(1).put("entries/key", "1");
        Requests api = Requests.to(agent);
        assertProblem(
                412,
                api.send(api.request("/v1/entries/key?application=" + apps.get(2).id)
                        .header("If-None-Match", "*")
                        .PUT(BodyPublishers.ofString("2"))));
        assertProblem(400, api.put("/v1/entries/key?ttl=5s&application=" + apps.get(2).id, "2"));

        apps.get(0).end();
        assertEquals(Map.of("role", "v2"), tags(agent));
        apps.get(2).end();
        assertEquals(Map.of("role", "v1"), tags(agent));
        assertEquals(200, api.get("/v1/entries/key").statusCode());
        apps.get(1).end();
        assertEquals(Map.of("role", "idle"), tags(agent));
    }

    @Test
    void aReloadChangesWhatReturns() throws Exception {
        Config reloaded = swarm.config("{agent: {tags: {role: spare, rack: 7}}}");
        Sidecar agent = swarm.start("{agent: {tags: {role: idle}}}");
        App app = App.at(agent);
        app.put("tags/role", "busy");

        agent.node().reload(reloaded, swarm.keyring()).join();
        Eventually.until(() -> tags(agent).equals(Map.of("role", "busy", "rack", "7")));
        app.end();

        assertEquals(Map.of("role", "spare", "rack", "7"), tags(agent));
    }

    /** A copy of the data directory stands for a crash before the last writes were saved. */
    @Test
    @Tag("slow")
    void whatAKilledRunDidNotSaveEndsWhenGossipBringsItBack(@TempDir Path directory, @TempDir Path copy)
            throws Exception {
        Sidecar peer = swarm.start();
        swarm.leave(swarm.start("{store: {dataDir: '%s'}}".formatted(directory)));
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Sidecar agent = swarm.start("{store: {dataDir: '%s'}}".formatted(directory));
        long id = agent.node().self().id();
        var _ = agent.registrations().workers().hold("search", Map.of(), "");
        agent.registrations().updateTags(tags -> tags.with("role", "busy")).join();
        Requests api = Requests.to(peer);
        Eventually.until(
                () -> api.get("/v1/services/search?where=role=busy").body().contains("worker-0"));

        swarm.stop(agent);
        swarm.start("{store: {dataDir: '%s'}}".formatted(copy));

        Eventually.until(() -> {
            MemberFacts facts = Facts.of(peer.node().view().state().trie()).get(id);
            return facts.services().isEmpty() && facts.tags().isEmpty();
        });
    }

    @Test
    void aRestartKeepsOnlyLastingRegistrations(@TempDir Path directory) throws Exception {
        String config = "{store: {dataDir: '%s'}}".formatted(directory);
        Sidecar agent = swarm.start(config);
        Requests.to(agent).put("/v1/services/web", "{\"port\": 80}");
        App app = App.at(agent);
        app.put("services/web", "{\"port\": 81}");
        var _ = agent.registrations().workers().hold("search", Map.of(), "");
        Eventually.until(() -> ports(agent).size() == 2);

        swarm.leave(agent);
        Sidecar next = swarm.start(config);

        Eventually.until(() -> ports(next).equals(List.of(80)));
    }
}
