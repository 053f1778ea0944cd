package io.murmur.sidecar.upgrade;

import static io.murmur.sidecar.feature.call.Calling.assertKind;
import static io.murmur.sidecar.feature.call.Calling.awaitInstances;
import static io.murmur.sidecar.feature.call.Calling.inBackground;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.schema.MurmurMetrics;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.call.CallDocuments.IncomingCallDocument;
import io.murmur.sidecar.feature.call.CallDocuments.WorkerDocument;
import io.murmur.sidecar.feature.telemetry.OtlpReceiver;
import io.murmur.sidecar.testing.CommandRun;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real agents of the last release exchange calls with those of this one. */
@Timeout(300)
@Tag("slow")
class EarlierCalleeIT {
    /**
     * Members learn of a split at different times, whatever their release. Meanwhile they get late messages, and those of
     * groups and members that they do not know.
     */
    private static final String REFUSED_IN_A_SPLIT = "(?s).*(election|unasked|stranger|foreign).*";

    @Test
    void inAFlatSwarm(@TempDir Path folder) throws Exception {
        assertExchangesCalls(folder, MixedAgents.FLAT, 2);
    }

    /** Callers of both groups call it. */
    @Test
    void inATree(@TempDir Path folder) throws Exception {
        assertExchangesCalls(folder, MixedAgents.TREE, 5);
    }

    /** Its worker would take the gateway for the caller. */
    @Test
    void anOldAgentGetsNoCallOfATeam(@TempDir Path folder) throws Exception {
        String file = folder.resolve("tokens").toString();
        String token = CommandRun.succeed("token", "x", "write", "--team", "a", "--call", "old", "--file", file);
        try (MixedAgents agents = new MixedAgents(folder)) {
            agents.startOld(0, MixedAgents.FLAT, 0);
            agents.start(1, MixedAgents.FLAT, 0, file);
            try (Events worker = agents.api(0).events("/v1/calls/old", null)) {
                worker.next("ready", WorkerDocument.class);
                Requests api = agents.api(1);
                Eventually.until(
                        () -> api.send(api.request("/v1/services/old").header("Authorization", "Bearer " + token))
                                .body()
                                .contains("a0"));
                assertKind(
                        "no-instance",
                        api.send(api.request("/v1/calls?service=old&timeout=5s")
                                .header("Authorization", "Bearer " + token)
                                .POST(BodyPublishers.noBody())));
            }
        }
    }

    private static void assertCalls(Requests caller, Requests callee, String service) throws Exception {
        try (Events worker = callee.events("/v1/calls/" + service + "?tag=size=large", null)) {
            worker.next("ready", WorkerDocument.class);
            awaitInstances(caller, service + "?where=size=large", 1);
            for (String body : List.of("x", "x".repeat(100_000))) {
                var response = inBackground(() -> caller.post("/v1/calls?service=" + service, body));
                IncomingCallDocument call = worker.next("call", IncomingCallDocument.class);
                callee.post("/v1/call-responses/" + call.id(), call.body() + "!");
                assertEquals(body + "!", response.get().body());
            }
        }
    }

    private static void assertStreams(Requests caller, Requests callee, String service) throws Exception {
        try (Events worker = callee.events("/v1/calls/" + service, null)) {
            worker.next("ready", WorkerDocument.class);
            var events = inBackground(() -> caller.post("/v1/call-streams?wait=true&service=" + service, ""));
            String response = "/v1/call-responses/"
                    + worker.next("call", IncomingCallDocument.class).id();
            callee.post(response + "?part=0", "a");
            callee.post(response + "?part=1", "b");
            callee.post(response, "");
            assertEquals(
                    List.of("data: {\"body\":\"a\"}", "data: {\"body\":\"b\"}", "event: end"),
                    events.get()
                            .body()
                            .lines()
                            .filter(line -> line.equals("event: end") || line.contains("body"))
                            .toList());
        }
    }

    private static void assertTraces(MixedAgents agents, int caller, int callee) throws Exception {
        String service = "traced" + callee;
        try (Events worker = agents.api(callee).events("/v1/calls/" + service, null)) {
            worker.next("ready", WorkerDocument.class);
            awaitInstances(agents.api(caller), service, 1);
            String api = "127.0.0.1:" + agents.api(caller).address().getPort();
            var command = inBackground(() -> CommandRun.at(api, "call", service, "x", "--trace"));
            IncomingCallDocument call = worker.next("call", IncomingCallDocument.class);
            agents.api(callee).post("/v1/call-responses/" + call.id(), "");
            String trace = command.get().err();
            for (int agent : List.of(caller, callee)) {
                assertTrue(trace.matches("(?s).*a" + agent + " +call " + service + ".*"), trace);
            }
        }
    }

    private static void assertExchangesCalls(Path folder, String topology, int size) throws Exception {
        MixedAgents.oldClassPath();
        try (OtlpReceiver receiver = new OtlpReceiver();
                MixedAgents agents = new MixedAgents(folder)) {
            agents.startOld(
                    0,
                    topology,
                    0,
                    Map.of(
                            "MURMUR_TELEMETRY_ENDPOINT", receiver.endpoint(),
                            "MURMUR_TELEMETRY_INTERVAL", "1s",
                            "MURMUR_TELEMETRY_METRICS", "all"));
            for (int agent = 1; agent < size; agent++) {
                agents.start(agent, topology, 0);
            }
            if (topology.equals(MixedAgents.TREE)) {
                agents.awaitTree();
            }
            agents.awaitServices();
            for (int agent = 1; agent < size; agent++) {
                assertCalls(agents.api(agent), agents.api(0), "old" + agent);
                assertCalls(agents.api(0), agents.api(agent), "new" + agent);
            }
            assertStreams(agents.api(0), agents.api(size - 1), "new-parts");
            assertStreams(agents.api(size - 1), agents.api(0), "old-parts");
            assertTraces(agents, 0, size - 1);
            assertTraces(agents, size - 1, 0);
            receiver.await(
                    "an export",
                    () -> !receiver.sum(MurmurMetrics.WIRE_REFUSALS.name()).isEmpty());
            agents.leave(0); // which exports its last metrics, unless that takes over a second
            assertEquals(
                    List.of(),
                    Stream.of(
                                    MurmurMetrics.WIRE_REFUSALS,
                                    MurmurMetrics.TRUST_REFUSALS,
                                    MurmurMetrics.HIERARCHY_REFUSALS)
                            .flatMap(metric -> receiver.sum(metric.name()).stream())
                            .filter(point -> point.getAsInt() > 0)
                            .filter(point -> topology.equals(MixedAgents.FLAT)
                                    || !point.toString().matches(REFUSED_IN_A_SPLIT))
                            .toList());
        }
    }
}
