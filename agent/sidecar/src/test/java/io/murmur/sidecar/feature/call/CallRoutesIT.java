package io.murmur.sidecar.feature.call;

import static io.murmur.sidecar.feature.call.Calling.assertKind;
import static io.murmur.sidecar.feature.call.Calling.awaitInstances;
import static io.murmur.sidecar.feature.call.Calling.inBackground;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.call.CallDocuments.CancelledCallDocument;
import io.murmur.sidecar.feature.call.CallDocuments.IncomingCallDocument;
import io.murmur.sidecar.feature.call.CallDocuments.WorkerDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls and workers over plain HTTP. */
@Timeout(120)
class CallRoutesIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    /** Starts a call to {@code job} as soon as the agent knows a worker. */
    private static Future<HttpResponse<String>> call(Requests caller, byte[] body) throws Exception {
        awaitInstances(caller, "job", 1);
        return inBackground(() ->
                caller.send(caller.request("/v1/calls?service=job&timeout=1h").POST(BodyPublishers.ofByteArray(body))));
    }

    private static IncomingCallDocument next(Events worker) throws IOException {
        return worker.next("call", IncomingCallDocument.class);
    }

    private static Events serve(Requests api) throws Exception {
        Events worker = api.events("/v1/calls/job", null);
        worker.next("ready", WorkerDocument.class);
        return worker;
    }

    @Test
    void aWorkerGetsTextAndBinaryBodiesRespondsOnceAndDrains() throws Exception {
        Sidecar ada = swarm.start("agent: {name: ada}");
        Requests caller = Requests.to(ada);
        Requests callee = Requests.to(swarm.start("agent: {name: ben}"));
        try (Events worker = callee.events("/v1/calls/job?concurrency=2", null)) {
            String id = worker.next("ready", WorkerDocument.class).id();
            var first = call(caller, "two\nlines".getBytes(StandardCharsets.UTF_8));
            IncomingCallDocument text = next(worker);
            var second = call(caller, new byte[] {-1, 0});
            IncomingCallDocument binary = next(worker);
            assertEquals(
                    new IncomingCallDocument(
                            text.id(),
                            "two\nlines",
                            null,
                            Encodings.hex(ada.node().self().id()),
                            "ada",
                            false,
                            text.timeoutMillis(),
                            text.clockMillis(),
                            null,
                            null,
                            null,
                            null,
                            null),
                    text);
            assertNull(binary.body());
            assertEquals("/wA=", binary.bodyBase64());
            assertKind("callee-busy", caller.post("/v1/calls?service=job", ""));

            assertEquals(204, callee.delete("/v1/workers/" + id).statusCode());
            assertKind("no-instance", caller.post("/v1/calls?agent=ben", ""));
            assertKind("body-size", callee.post("/v1/call-responses/" + text.id(), "x".repeat((1 << 20) + 1)));
            assertEquals(
                    204, callee.post("/v1/call-responses/" + text.id(), "done").statusCode());
            assertKind("call-ended", callee.post("/v1/call-responses/" + text.id(), "again"));
            callee.post("/v1/call-responses/" + binary.id() + "?failed=true", "no model");

            assertEquals("done", first.get().body());
            assertEquals(List.of("ben"), first.get().headers().allValues("Murmur-Agent-Name"));
            assertEquals("at ben: no model", assertKind("call-failed", second.get()));
            assertThrows(AssertionError.class, worker::next, "the stream has ended");
            awaitInstances(caller, "job", 0);
        }
    }

    @Test
    void aCallersDisconnectCancelsTheCallWhichKeepsItsPlaceUntilTheResponse() throws Exception {
        Sidecar agent = swarm.start();
        Requests api = Requests.to(agent);
        try (Events worker = serve(api)) {
            awaitInstances(api, "job", 1);
            String id;
            try (FrameClient wire = FrameClient.to(agent)) {
                wire.send(
                        "POST /v1/calls?service=job&timeout=1h HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n");
                id = next(worker).id();
            }
            assertEquals(id, worker.next("cancel", CancelledCallDocument.class).id());
            assertKind("callee-busy", api.post("/v1/calls?service=job", ""));
            assertEquals(204, api.post("/v1/call-responses/" + id, "").statusCode());
            var _ = call(api, new byte[0]);
            assertNotEquals(id, next(worker).id());
        }
    }

    @Test
    void aStreamThatIsNotSentLeavesNoInstance() throws Exception {
        Sidecar agent = swarm.start("api: {watchersMax: 1}");
        Requests api = Requests.to(agent);
        try (FrameClient wire = FrameClient.to(agent)) {
            wire.send("HEAD /v1/calls/unsent HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
            wire.awaitEnd();
        }
        assertKind("bad-request", api.get("/v1/calls/unsent?concurrency=0"));
        assertKind("bad-request", api.get("/v1/calls/unsent?tag=novalue"));
        assertKind("bad-request", api.post("/v1/call-channels?serve=unsent", ""));
        try (Events _ = serve(api);
                FrameClient frames = FrameClient.to(agent)) {
            assertKind("watchers", api.get("/v1/calls/unsent"));
            assertEquals(429, frames.upgrade("?serve=unsent", ""));
            Eventually.until(() -> agent.registrations().localInstances().stream()
                    .map(instance -> instance.spec().name())
                    .toList()
                    .equals(List.of("job")));
        }
        Eventually.until(() -> agent.registrations().localInstances().isEmpty());
    }

    @Test
    void pairKeysProveTheCaller() throws Exception {
        Sidecar ada = swarm.start("security: {envelopeMin: 3}");
        try (Events worker = serve(Requests.to(swarm.start("security: {envelopeMin: 3}")))) {
            var _ = call(Requests.to(ada), new byte[0]);
            IncomingCallDocument call = next(worker);
            assertTrue(call.proven());
            assertEquals(Encodings.hex(ada.node().self().id()), call.caller());
        }
    }

    @Test
    void aCalleeThatLeavesMakesTheOutcomeUnknown() throws Exception {
        Requests caller = Requests.to(swarm.start());
        Sidecar callee = swarm.start("api: {drain: 100ms}");
        try (Events worker = serve(Requests.to(callee))) {
            var result = call(caller, new byte[0]);
            next(worker);
            swarm.leave(callee);
            assertTrue(assertKind("outcome-unknown", result.get()).endsWith("its agent stopped"));
        }
    }

    @Test
    void aCallerThatLeavesCancelsItsCalls() throws Exception {
        Requests callee = Requests.to(swarm.start());
        Sidecar caller = swarm.start("api: {drain: 100ms}");
        try (Events worker = serve(callee)) {
            var result = call(Requests.to(caller), new byte[0]);
            String id = next(worker).id();
            swarm.leave(caller);
            assertEquals(id, worker.next("cancel", CancelledCallDocument.class).id());
            assertTrue(assertKind("outcome-unknown", result.get()).endsWith("this agent is stopping"));
        }
    }
}
