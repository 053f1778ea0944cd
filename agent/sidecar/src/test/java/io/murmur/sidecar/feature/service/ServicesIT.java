package io.murmur.sidecar.feature.service;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.murmur.config.Config;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.schema.MurmurAttributes.ServiceHealth;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstanceDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstancesDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.InBothTopologies;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Services and tags on real agents, through the HTTP API. */
@Timeout(60)
class ServicesIT extends InBothTopologies {
    @AfterEach
    void stop() {
        swarm.reset();
        // The index of a tree lags, and would list these instances in the next test.
        Search any = new Search(List.of(), true, false, 1);
        Eventually.until(() -> swarm.groups().stream()
                .flatMap(List::stream)
                .allMatch(agent -> agent.services().find("web", any).isEmpty()));
    }

    private Requests join(String zone, String tags) {
        return Requests.to(swarm.start(
                "{agent: {zone: '%s', tags: {%s}}, api: {watchHistory: 16, watchersMax: 8}}".formatted(zone, tags)));
    }

    /** Watches a service until its instances match. */
    private static List<InstanceDocument> await(Requests agent, String path, Predicate<List<InstanceDocument>> wanted)
            throws IOException, InterruptedException {
        try (Events events = agent.events("/v1/services/" + path, null)) {
            List<InstanceDocument> found;
            do {
                found = Json.read(events.next().data(), InstancesDocument.class).instances();
            } while (!wanted.test(found));
            return found;
        }
    }

    private static InstanceDocument register(Requests agent, String name, String body)
            throws IOException, InterruptedException {
        HttpResponse<String> response = agent.put("/v1/services/" + name, body);
        assertEquals(200, response.statusCode(), response.body());
        return Json.read(response.body(), InstanceDocument.class);
    }

    @Test
    void othersFindAServiceOnlyWhileItsPortAcceptsConnections() throws Exception {
        Requests ada = join("", "");
        Requests ben = join("", "");
        try (ServerSocket web = new ServerSocket(Ports.free(), 50, InetAddress.getLoopbackAddress())) {
            int port = web.getLocalPort();
            String body = "{\"port\":%d,\"check\":{\"tcp\":\"127.0.0.1:%d\",\"every\":\"1s\"}}".formatted(port, port);
            InstanceDocument registered = register(ada, "web", body);
            assertEquals(registered.agent(), registered.agentId());
            assertTrue(registered.healthy(), registered.toString());
            List<InstanceDocument> found = await(ben, "web/watch", some -> !some.isEmpty());
            assertEquals(List.of(registered), found);
            assertEquals("127.0.0.1", registered.address());
            assertEquals(port, registered.port());
        }
        await(ben, "web/watch", List::isEmpty);
        List<InstanceDocument> unhealthy = await(ben, "web/watch?health=any", some -> true);
        assertFalse(unhealthy.getFirst().healthy());
        assertTrue(String.valueOf(unhealthy.getFirst().reason()).contains("refused"), unhealthy.toString());
    }

    @Test
    @Tag("slow")
    void omitsDeregisteredServicesAndThoseOfDeadAgents() throws Exception {
        Requests ada = join("", "");
        Requests ben = join("", "");
        register(ada, "web", "{port: 80}");
        register(ben, "web", "{\"port\":81,\"id\":\"second\"}");
        await(ada, "web/watch", some -> some.size() == 2);
        swarm.agents().getLast().node().kill();
        assertEquals(
                80, await(ada, "web/watch", some -> some.size() == 1).getFirst().port());
        assertEquals(204, ada.delete("/v1/services/web").statusCode());
        assertProblem(404, ada.delete("/v1/services/web"));
        // in a tree, the leader of the agent's group responds for it
        Eventually.until(() -> Json.read(ada.get("/v1/services").body(), ServiceDocuments.ServicesDocument.class)
                .services()
                .isEmpty());
    }

    @Test
    @Tag("slow")
    void ordersByDistanceAndFiltersByTags() throws Exception {
        Requests ada = join("eu/1a", "role: db");
        Requests ben = join("us/1a", "role: worker");
        Requests cleo = join("eu/1b", "role: worker");
        register(ben, "web", "{\"port\":81}");
        register(cleo, "web", "{\"port\":82,\"tags\":{\"version\":\"2\"}}");
        List<InstanceDocument> both = await(ada, "web/watch", some -> some.size() == 2);
        assertEquals(
                List.of("agent-2", "agent-1"),
                both.stream().map(InstanceDocument::agentName).toList());
        assertEquals(1, await(ada, "web/watch?where=version!=2", some -> true).size());
        await(ada, "web/watch?where=role=worker", some -> some.size() == 2);
        assertEquals(
                1,
                await(ada, "web/watch?where=role=worker,version=2", some -> true)
                        .size());
        assertEquals(
                0,
                await(ada, "web/watch?where=role=worker&where=version=3", some -> true)
                        .size());
        assertTrue(ada.get("/v1/members?where=role=db").body().contains("agent-0"));
        assertFalse(ada.get("/v1/members?where=role=db").body().contains("agent-1"));
        assertEquals(
                "{\"tags\":{\"role\":\"web\"}}", ada.put("/v1/tags/role", "web").body());
        assertFalse(ada.get("/v1/members?where=role=db").body().contains("agent-0"));
        assertProblem(400, ada.get("/v1/members?where=role"));
        assertProblem(400, ada.put("/v1/tags/role", "a,,b"));
        assertEquals("{\"tags\":{}}", ada.delete("/v1/tags/role").body());
    }

    @Test
    void aServiceWithATtlNeedsHeartbeats() throws Exception {
        Requests ada = join("", "");
        assertTrue(
                register(ada, "job", "{\"port\":80,\"check\":{\"ttl\":\"1s\"}}").healthy());
        await(ada, "job/watch", List::isEmpty);
        Eventually.until(
                () -> { // each heartbeat lasts only a second
                    assertEquals(
                            204,
                            ada.send(ada.request("/v1/services/job/beat").POST(BodyPublishers.noBody()))
                                    .statusCode());
                    return !await(ada, "job/watch", some -> true).isEmpty();
                });
    }

    @Test
    @Tag("slow")
    void aRegistrationSurvivesARestart(@TempDir Path directory) throws Exception {
        Config config = swarm.config("store: {dataDir: '%s'}".formatted(directory));
        Sidecar first = swarm.start(config);
        register(Requests.to(first), "web", "{\"port\":80,\"check\":{\"ttl\":\"1m\"}}");
        register(Requests.to(first), "silent", "{port: 80, check: {ttl: 1s}}");
        await(Requests.to(first), "silent/watch", List::isEmpty);
        swarm.leave(first);
        Requests again = Requests.to(swarm.start(config));
        assertEquals(1, await(again, "web/watch", some -> !some.isEmpty()).size());
        HttpRequest.Builder beat = again.request("/v1/services/web/beat").POST(BodyPublishers.noBody());
        assertEquals(204, again.send(beat).statusCode());
        assertEquals(List.of(), await(again, "silent/watch", some -> true), "a restart is no heartbeat");
    }

    @Test
    @Tag("slow")
    void aTtlExpiresWhileTheAgentIsDown(@TempDir Path directory) throws Exception {
        Config config = swarm.config(
                "store: {dataDir: '%s'}".formatted(directory),
                "services: {register: [{name: filed, port: 80, check: {ttl: 2s}}]}");
        Sidecar first = swarm.start(config);
        register(Requests.to(first), "job", "{port: 80, check: {ttl: 2s}}");
        long expired = System.currentTimeMillis() + 2_000;
        swarm.leave(first);
        Eventually.until(() -> System.currentTimeMillis() > expired);
        assertEquals(0, swarm.start(config).registrations().health().get(ServiceHealth.HEALTHY));
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a second loopback address")
    @Tag("slow")
    void aDefaultAddressFollowsTheAgentAndAnExplicitOneStays(@TempDir Path directory) throws Exception {
        String store = "store: {dataDir: '%s'}".formatted(directory);
        Sidecar first = swarm.start(store);
        register(Requests.to(first), "moves", "{port: 80}");
        register(Requests.to(first), "stays", "{port: 80, address: \"127.0.0.1\"}");
        swarm.stop(first);
        Services services =
                swarm.start(store + "\nagent: {bind: '127.0.0.2:0'}").services();
        Eventually.until(() -> addresses(services, "moves").equals(List.of("127.0.0.2")));
        assertEquals(List.of("127.0.0.1"), addresses(services, "stays"));
    }

    private static List<String> addresses(Services services, String name) {
        return services.find(name, new Search(List.of(), false, false, 10)).stream()
                .map(instance -> instance.spec().address())
                .toList();
    }

    @Test
    void rejectsInvalidRegistrationsAndCommandChecks() throws Exception {
        Requests ada = join("", "");
        assertProblem(400, ada.put("/v1/services/web", "{}"));
        assertProblem(400, ada.put("/v1/services/web", "{\"port\":80,\"prot\":1}"));
        assertProblem(400, ada.put("/v1/services/Web", "{\"port\":80}"));
        HttpResponse<String> command =
                ada.put("/v1/services/web", "{\"port\":80,\"check\":{\"command\":[\"/bin/true\"]}}");
        assertProblem(403, command);
        assertTrue(command.body().contains("only from the configuration file"), command.body());
        // A tree lists the services of an earlier test until it knows that their agent has left.
        Eventually.until(() -> Json.read(ada.get("/v1/services").body(), ServiceDocuments.ServicesDocument.class)
                .services()
                .isEmpty());
    }

    @Test
    void prometheusGetsTargets() throws Exception {
        Requests ada = join("", "rack: r7, a.b: of the agent");
        register(ada, "web", "{\"port\":81,\"tags\":{\"a.b\":\"c\"}}");
        String targets = targets(ada, "?service=web");
        assertTrue(targets.contains("\"__meta_murmur_tag_rack\":\"r7\""), targets);
        assertTrue(targets.startsWith("[{\"targets\":[\"127.0.0.1:81\"],\"labels\":{"), targets);
        assertTrue(targets.contains("\"__meta_murmur_tag_a_b\":\"c\""), targets);
        assertEquals("[]", targets(ada, ""));
    }

    /** Retries as Prometheus does, because an agent that has just joined a tree may not reach the top yet. */
    private static String targets(Requests agent, String query) throws Exception {
        return Eventually.read(() -> agent.get("/v1/targets" + query), response -> response.statusCode() != 503)
                .body();
    }

    @Test
    void registeringAgainKeepsTheResultOfASlowCheck() throws Exception {
        Requests ada = join("", "");
        HttpServer web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        web.start();
        try {
            String body = "{port: 80, check: {http: 'http://127.0.0.1:%d/', within: 9s}}"
                    .formatted(web.getAddress().getPort());
            register(ada, "web", body);
            await(
                    ada,
                    "web/watch?health=any",
                    some -> "answers 404".equals(some.getFirst().reason()));
            assertEquals("answers 404", register(ada, "web", body).reason());
        } finally {
            web.stop(0);
        }
    }

    @Test
    void aRejectedWriteRollsBackTheRegistration() throws Exception {
        Requests ada = join("", "");
        register(ada, "web", "{port: 80, check: {ttl: 1m}}");
        String tooLong = "http://127.0.0.1:" + ada.address().getPort() + "/" + "x".repeat(17_000);

        assertProblem(413, ada.put("/v1/services/web", "{port: 81, check: {http: '" + tooLong + "'}}"));

        assertEquals(
                204,
                ada.send(ada.request("/v1/services/web/beat").POST(BodyPublishers.noBody()))
                        .statusCode());
        assertEquals(80, await(ada, "web/watch", some -> true).getFirst().port());
    }
}
