package io.murmur.embedded;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.murmur.program.Call;
import io.murmur.program.Context;
import io.murmur.program.Peer;
import io.murmur.program.Program;
import io.murmur.program.Response;
import io.murmur.program.Response.Outcome;
import io.murmur.program.Scope;
import io.murmur.protocol.testing.Eventually;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls and messages between the programs of two embedded agents. */
@Timeout(120)
class ProgramCallsIT {
    private static final Duration HOUR = Duration.ofHours(1);

    private final Agents agents = new Agents();
    private final Recorder atAda = new Recorder();
    private final Recorder atBen = new Recorder();
    private final EmbeddedAgent ada;
    private final EmbeddedAgent ben;
    private final Peer peer;

    private static final class Recorder implements Program {
        final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        final Semaphore release = new Semaphore(0);

        @Override
        public void onMessage(Context agent, Peer from, String message) {
            seen.add(from.id() + " " + message);
        }

        @Override
        public void onCall(Context agent, Call call) {
            seen.add(call);
            if (call.request().equals("ping")) {
                agent.respond(call, "pong");
            } else if (call.request().equals("block, then throw")) {
                release.acquireUninterruptibly();
                throw new IllegalStateException("broken");
            }
        }

        @Override
        public void onCancel(Context agent, Call call) {
            seen.add("cancelled " + call.request());
        }

        @Override
        public void onResponse(Context agent, Response response) {
            seen.add(response);
        }
    }

    ProgramCallsIT() throws Exception {
        ada = agents.start(agents.builder("ada")
                .set("api.enabled", "true")
                .set("api.bind", "127.0.0.1:0")
                .program(atAda));
        ben = agents.start(agents.builder("ben").program(atBen));
        peer = Eventually.read(
                        () -> ada.call(agent -> Optional.ofNullable(agent.randomPeer(Scope.SWARM))),
                        Optional::isPresent)
                .orElseThrow();
        ben.run(agent -> agent.serve(1));
    }

    @AfterEach
    void stop() {
        atBen.release.release();
        agents.close();
    }

    private long call(String request) throws InterruptedException {
        return ada.call(agent -> agent.call(peer, request, HOUR));
    }

    private Outcome outcome() throws InterruptedException {
        return ((Response) requireNonNull(atAda.seen.take())).outcome();
    }

    @Test
    void aProgramGetsMessagesRespondsLaterAndLearnsOfCancellation() throws Exception {
        assertTrue(ada.<Boolean>call(agent -> agent.send(peer, "grüezi")));
        assertEquals(ada.call(Context::id) + " grüezi", atBen.seen.take());

        String large = "é".repeat(1 << 19);
        long number = call(large);
        Call first = (Call) atBen.seen.take();
        assertTrue(ben.<Boolean>call(agent -> agent.respond(first, first.request())));
        assertEquals(new Response(number, peer, Outcome.OK, large), atAda.seen.take());

        long slow = call("slow");
        Call second = (Call) atBen.seen.take();
        ada.run(agent -> agent.cancelCall(slow));
        assertEquals(Outcome.CANCELLED, outcome());
        assertEquals("cancelled slow", atBen.seen.take());
        assertFalse(ben.<Boolean>call(agent -> agent.respond(second, "late")));

        ben.run(agent -> agent.serve(0));
        var _ = call("anyone?");
        assertEquals(Outcome.NOT_SERVED, outcome());

        assertThrows(IllegalArgumentException.class, () -> call(large + "!"));
        assertThrows(IllegalArgumentException.class, () -> ada.run(agent -> agent.send(peer, "x".repeat(1_001))));
        assertThrows(IllegalArgumentException.class, () -> ada.run(agent -> agent.send(() -> "forged", "")));
    }

    @Test
    void aClientOfTheApiReachesAProgram() throws Exception {
        String path = "/v1/calls?service=program&agent=ben";

        assertEquals(
                "pong",
                agents.request(requireNonNull(ada.api()), "POST", path, "ping").body());
    }

    @Test
    void aBlockedOrFailedProgramKeepsNoCallerWaiting() throws Exception {
        var _ = call("block, then throw");
        var _ = atBen.seen.take();
        var _ = call("second");
        assertEquals(Outcome.BUSY, outcome());

        atBen.release.release();
        assertEquals(Outcome.UNKNOWN, outcome());
        var _ = call("third");
        assertEquals(Outcome.NOT_SERVED, outcome());
    }

    @Test
    void aCallIsOneTraceWithASpanAtEitherEnd() throws Exception {
        BlockingQueue<Span> spans = new LinkedBlockingQueue<>();
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        receiver.createContext("/", exchange -> {
            try (exchange) {
                byte[] body = exchange.getRequestBody().readAllBytes();
                if (exchange.getRequestURI().getPath().equals("/v1/traces")) {
                    ExportTraceServiceRequest.parseFrom(body).getResourceSpansList().stream()
                            .flatMap(agent -> agent.getScopeSpansList().stream())
                            .flatMap(scope -> scope.getSpansList().stream())
                            .filter(span -> span.getName().equals("call"))
                            .forEach(spans::add);
                }
                exchange.sendResponseHeaders(200, -1);
            }
        });
        receiver.start();
        try (Agents traced = new Agents()) {
            String endpoint = "http://127.0.0.1:" + receiver.getAddress().getPort();
            EmbeddedAgent caller = traced.start(traced.builder("cleo")
                    .set("telemetry.endpoint", endpoint)
                    .set("telemetry.spanShare", "1")
                    .program(new Recorder()));
            traced.start(traced.builder("dan")
                            .set("telemetry.endpoint", endpoint)
                            .program(new Recorder()))
                    .run(agent -> agent.serve(1));
            Peer callee = Eventually.read(
                            () -> caller.call(agent -> Optional.ofNullable(agent.randomPeer(Scope.SWARM))),
                            Optional::isPresent)
                    .orElseThrow();
            var _ = caller.call(agent -> agent.call(callee, "ping", HOUR));

            List<Span> both = Stream.of(spans.take(), spans.take())
                    .sorted(Comparator.comparing(Span::getKind))
                    .toList();
            assertEquals(Span.SpanKind.SPAN_KIND_SERVER, both.getFirst().getKind());
            assertEquals(both.getLast().getSpanId(), both.getFirst().getParentSpanId());
        } finally {
            receiver.stop(0);
        }
    }
}
