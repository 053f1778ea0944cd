package io.murmur.sidecar.feature.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.api.http.Frame;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.testing.Launched;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An agent with the heap of the Helm chart, and clients that stop reading. */
@Tag("slow")
@Timeout(300)
class StalledReadersIT {
    private static final String MEGABYTE = "x".repeat(1_000_000);

    private final Requests api = new Requests(new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free()));
    private final List<FrameClient> clients = new ArrayList<>();

    @AfterEach
    void disconnect() throws IOException {
        for (FrameClient client : clients) {
            client.close();
        }
    }

    @Test
    void fiftyCallersWorkersAndWatchersEachFailNoOtherCallOrWrite(@TempDir Path folder) throws Exception {
        List<String> command = Launched.murmur(
                List.of("-Xmx64m", "-XX:+ExitOnOutOfMemoryError"),
                "agent",
                "--bind=127.0.0.1:" + Ports.free(),
                "--api=127.0.0.1:" + api.address().getPort());
        try (Program agent = Program.start(
                "agent", folder, command, Map.of("MURMUR_SECURITY_KEYS", Keyring.generate(new SecureRandom())))) {
            agent.awaitOk(api.request("/v1/health/ready").build().uri());
            FrameClient worker = frames("?serve=render&concurrency=100");
            FrameClient caller = frames("");
            stallWatchers();
            for (int i = 0; i < 50; i++) {
                stallCaller(worker, i % 2 == 0);
                stallStream(worker, i % 4 == 0 ? MEGABYTE : "x".repeat(24_000));
                stallWorker("stalled" + i, i % 2 == 0);
                caller.send(FrameClient.CALL, 100 + i, MEGABYTE, "service=render&wait=true&timeout=20s");
                worker.send(FrameClient.RESPONSE, nextCall(worker), MEGABYTE);
                assertEquals(
                        MEGABYTE.length(),
                        caller.next(FrameClient.RESPONSE).body().length());
                assertEquals(200, api.put("/v1/entries/large", MEGABYTE).statusCode());
            }
            assertTrue(api.get("/v1/health").body().contains("buffers"));
            agent.await("the log names a reader", () -> agent.log().contains("bytes unread"));
            assertFalse(agent.log().contains("OutOfMemoryError"), agent.log());
        }
    }

    private void stallWatchers() throws Exception {
        for (int i = 0; i < 50; i++) {
            request("GET /v1/watch");
        }
        for (int i = 0; i < 100; i++) {
            assertEquals(
                    200, api.put("/v1/entries/watched", i + "x".repeat(16_000)).statusCode());
        }
    }

    private void stallStream(FrameClient worker, String part) throws IOException {
        frames("").send(FrameClient.STREAM, 1, "", "service=render&timeout=10m");
        worker.send(FrameClient.PART, nextCall(worker), part);
    }

    private void stallCaller(FrameClient worker, boolean framed) throws IOException {
        if (framed) {
            FrameClient caller = frames("");
            caller.send(FrameClient.CALL, 2, "", "service=render");
        } else {
            request("POST /v1/calls?service=render");
        }
        worker.send(FrameClient.RESPONSE, nextCall(worker), MEGABYTE);
    }

    /** Its caller keeps waiting. */
    private void stallWorker(String service, boolean framed) throws Exception {
        FrameClient worker = framed ? frames("?serve=" + service) : request("GET /v1/calls/" + service);
        String query = "wait=true&timeout=10m&service=" + service;
        if (framed) {
            frames("").send(FrameClient.CALL, 1, MEGABYTE, query);
        } else {
            request("POST /v1/calls?" + query, MEGABYTE);
        }
        worker.skip(1_000);
    }

    private static long nextCall(FrameClient worker) throws IOException {
        Frame frame = worker.read();
        return frame.kind() == FrameClient.CALL ? frame.id() : nextCall(worker);
    }

    private FrameClient request(String line) throws IOException {
        return request(line, "");
    }

    private FrameClient request(String line, String body) throws IOException {
        FrameClient client = connect();
        client.send(line + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
        return client;
    }

    private FrameClient frames(String query) throws IOException {
        FrameClient client = connect();
        assertEquals(101, client.upgrade(query, ""));
        return client;
    }

    private FrameClient connect() throws IOException {
        clients.add(FrameClient.of(
                new Socket(api.address().getAddress(), api.address().getPort())));
        return clients.getLast();
    }
}
