package io.murmur.sidecar.feature.call;

import static io.murmur.sidecar.feature.call.Calling.assertKind;
import static io.murmur.sidecar.feature.call.Calling.awaitInstances;
import static io.murmur.sidecar.feature.call.Calling.inBackground;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.api.http.Frame;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.access.SelfSignedCertificate;
import io.murmur.sidecar.trust.access.Tokens;
import io.murmur.sidecar.trust.access.TrustedCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Calls as frames: who may send them, over which connections, and what a malformed one does. */
@Timeout(120)
class CallChannelIT {
    private static final String ECHO = "events: {handlers: [{on: call, name: echo, run: cat}]}";

    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    private static void assertEchoes(FrameClient frames) throws IOException {
        frames.send(FrameClient.CALL, 7, "hello", "agent=agent-0");
        Frame response = frames.next(FrameClient.RESPONSE);
        assertEquals(
                List.of(7L, "agent-0", "hello"), List.of(response.id(), response.text(1), FrameClient.body(response)));
    }

    private static Path tokens(Path folder, String reader, String writer) throws IOException {
        return Files.write(
                folder.resolve("tokens"),
                List.of(Tokens.line("rita", AccessRole.READ, reader), Tokens.line("will", AccessRole.WRITE, writer)));
    }

    @Test
    void everyRouteOfCallsNeedsTheRoleWrite(@TempDir Path folder) throws Exception {
        String reader = Tokens.generate(new SecureRandom());
        Path tokens = tokens(folder, reader, Tokens.generate(new SecureRandom()));
        Requests api = Requests.to(swarm.start("api: {tokens: '" + tokens + "'}"));
        for (String route : List.of(
                "POST /v1/calls?service=a",
                "GET /v1/calls/a",
                "POST /v1/call-responses/1",
                "DELETE /v1/workers/1",
                "POST /v1/call-channels")) {
            String[] words = route.split(" ", -1);
            var request = api.request(words[1]).method(words[0], BodyPublishers.noBody());
            assertKind("token", api.send(request));
            assertKind("role", api.send(request.header("Authorization", "Bearer " + reader)));
        }
    }

    @Test
    @Tag("slow")
    void framesNeedTlsAndATokenAndEndWhenItIsRevoked(@TempDir Path folder) throws Exception {
        String reader = Tokens.generate(new SecureRandom());
        String writer = Tokens.generate(new SecureRandom());
        SelfSignedCertificate own = SelfSignedCertificate.of(folder, "agent", "EC", "-1d", 30);
        Sidecar agent = swarm.start("{api: {tokens: '%s', certificate: '%s', privateKey: '%s'}, %s}"
                .formatted(tokens(folder, reader, writer), own.certificate(), own.key(), ECHO));
        Callable<FrameClient> secure = () -> FrameClient.of(TrustedCertificates.fromFile(own.certificate())
                .getSocketFactory()
                .createSocket(
                        InetAddress.getLoopbackAddress(),
                        Requests.to(agent).address().getPort()));
        try (FrameClient plain = FrameClient.to(agent);
                FrameClient anonymous = secure.call();
                FrameClient reading = secure.call();
                FrameClient writing = secure.call()) {
            assertEquals(400, plain.upgrade("", writer));
            assertEquals(401, anonymous.upgrade("", ""));
            assertEquals(403, reading.upgrade("", reader));
            assertEquals(101, writing.upgrade("", writer));
            assertEchoes(writing);
            tokens(folder, reader, Tokens.generate(new SecureRandom()));
            writing.awaitEnd();
        }
    }

    @Test
    void theUnixSocketCarriesFramesAndTheCommand(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("api");
        swarm.start("{api: {enabled: false, socket: '%s'}, %s}".formatted(file, ECHO));
        try (SocketChannel socket = SocketChannel.open(UnixDomainSocketAddress.of(file));
                FrameClient frames =
                        new FrameClient(Channels.newInputStream(socket), Channels.newOutputStream(socket))) {
            assertEquals(101, frames.upgrade("", ""));
            assertEchoes(frames);
        }
        String printed = CommandRun.at("unix:" + file, "call", "@agent-0", "hello", "--json")
                .expect(0);
        assertTrue(printed.endsWith("\"agentName\":\"agent-0\",\"body\":\"hello\"}\n"), printed);
    }

    @Test
    void anInvalidCallFailsAlone() throws Exception {
        try (FrameClient frames = FrameClient.open(swarm.start(ECHO), "")) {
            for (String query :
                    List.of("", "service=Echo", "service=echo&nonsense=1", "service=%zz", "service=echo&timeout=2h")) {
                frames.send(FrameClient.CALL, 1, "", query);
                assertTrue(FrameClient.body(frames.next(FrameClient.FAILURE)).contains("bad-request"), query);
            }
            frames.send(FrameClient.CALL, 1, "x".repeat((1 << 20) + 1), "service=echo");
            assertTrue(FrameClient.body(frames.next(FrameClient.FAILURE)).contains("body-size"));
            frames.send(FrameClient.RESPONSE, 99, "to no call");
            assertEchoes(frames);
        }
    }

    @Test
    void aMalformedFrameEndsItsConnectionAndItsWorker() throws Exception {
        Sidecar agent = swarm.start();
        Requests api = Requests.to(agent);
        String id = "\0".repeat(8);
        Map<String, String> malformed = Map.of(
                "empty", "\0\0\0\0",
                "truncated", "\0\0\0\3\1\0\0",
                "of an unknown kind", "\0\0\0\12\77" + id + "\0",
                "with a text beyond its end", "\0\0\0\14\1" + id + "\1\0\77",
                "too long", "\177\0\0\0");
        for (Map.Entry<String, String> frame : malformed.entrySet()) {
            try (FrameClient worker = FrameClient.open(agent, "?serve=job")) {
                var result = inBackground(() -> api.post("/v1/calls?agent=agent-0", ""));
                worker.next(FrameClient.CALL);
                worker.send(frame.getValue());
                worker.awaitEnd();
                assertTrue(assertKind("outcome-unknown", result.get()).endsWith("disconnected"), frame.getKey());
            }
            awaitInstances(api, "job", 0);
        }
    }
}
