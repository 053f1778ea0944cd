package io.murmur.sidecar.upgrade;

import static io.murmur.sidecar.feature.call.Calling.awaitInstances;
import static io.murmur.sidecar.feature.call.Calling.inBackground;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.schema.MurmurMetrics;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.call.CallDocuments.IncomingCallDocument;
import io.murmur.sidecar.feature.call.CallDocuments.WorkerDocument;
import io.murmur.sidecar.feature.telemetry.OtlpReceiver;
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

    @Test
    void inAFlatSwarm(@TempDir Path folder) throws Exception {
        assertExchangesCalls(folder, MixedAgents.FLAT, 2);
    }

    /** Callers of both groups call it. */
    @Test
    void inATree(@TempDir Path folder) throws Exception {
        assertExchangesCalls(folder, MixedAgents.TREE, 5);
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

    private static void assertStreams(Requests old, Requests current) throws Exception {
        try (Events worker = current.events("/v1/calls/parts", null)) {
            worker.next("ready", WorkerDocument.class);
            awaitInstances(old, "parts", 1);
            var joined = inBackground(() -> old.post("/v1/calls?service=parts", ""));
            String response = "/v1/call-responses/"
                    + worker.next("call", IncomingCallDocument.class).id();
            String first = "a".repeat(50_000);
            current.post(response + "?part=0", first);
            current.post(response + "?part=1", "b");
            current.post(response, "c");
            assertEquals(first + "bc", joined.get().body());
        }
        try (Events worker = old.events("/v1/calls/whole", null)) {
            worker.next("ready", WorkerDocument.class);
            var events = inBackground(() -> current.post("/v1/call-streams?service=whole&wait=true", ""));
            old.post(
                    "/v1/call-responses/"
                            + worker.next("call", IncomingCallDocument.class).id(),
                    "all");
            assertEquals(
                    List.of("event: part", "data: {\"body\":\"all\"}", "event: end"),
                    events.get()
                            .body()
                            .lines()
                            .filter(line -> line.startsWith("event") || line.contains("body"))
                            .toList());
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
            assertStreams(agents.api(0), agents.api(size - 1));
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
                            // a forming tree has late messages, and senders that it does not know yet
                            .filter(point -> point.getAsInt() > 0
                                    && !point.toString().matches("(?s).*(election|unasked|stranger|foreign).*"))
                            .toList());
        }
    }
}
