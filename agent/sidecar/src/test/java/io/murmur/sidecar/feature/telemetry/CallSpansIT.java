package io.murmur.sidecar.feature.telemetry;

import static io.murmur.sidecar.feature.call.Calling.assertKind;
import static io.murmur.sidecar.feature.call.Calling.awaitInstances;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.call.FrameClient;
import io.murmur.sidecar.feature.telemetry.OtlpReceiver.ReceivedSpan;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import io.opentelemetry.proto.trace.v1.Status.StatusCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A call is in its caller's trace, or in none. */
@Timeout(120)
class CallSpansIT {
    private static final String WORKER =
            "events: {handlers: [{on: call, name: context, run: [sh, -c, 'printf %s $TRACEPARENT']}]}";

    private final TracedCalls calls = new TracedCalls();
    private final TestSwarm swarm = new TestSwarm();

    CallSpansIT() throws IOException {}

    @AfterEach
    void stop() {
        swarm.close();
        calls.close();
    }

    private static String parent(String trace) {
        return "00-" + trace + "-" + TracedCalls.CALLER + "-01";
    }

    private static String overHttp(Sidecar caller, String trace) throws Exception {
        return TracedCalls.send(caller, "POST /v1/calls?service=context", new byte[0], trace)
                .body();
    }

    private static String asFrame(Sidecar caller, String trace) throws Exception {
        try (FrameClient frames = FrameClient.open(caller, "")) {
            frames.send(FrameClient.CALL, 1, "", "service=context", parent(trace));
            return new String(frames.next(FrameClient.RESPONSE).body().toArray(), StandardCharsets.UTF_8);
        }
    }

    private Sidecar start(String settings) throws Exception {
        Sidecar agent = swarm.start("{" + settings + "}");
        awaitInstances(Requests.to(agent), "context", 1);
        return agent;
    }

    /** Returns the spans from the one that a worker continues up to the application's. */
    private List<String> path(String traceparent) {
        Map<String, ReceivedSpan> spans = calls.traces().getOrDefault(traceparent.substring(3, 35), List.of()).stream()
                .collect(Collectors.toMap(ReceivedSpan::id, span -> span));
        List<String> path = new ArrayList<>();
        for (ReceivedSpan span = spans.get(traceparent.substring(36, 52));
                span != null;
                span = spans.get(span.parent())) {
            path.add(span.span().getName() + " " + span.span().getKind());
        }
        return path;
    }

    @Test
    @Tag("slow")
    void theWorkerContinuesTheServerSpanOrElseTheLastThatWasRecorded() throws Exception {
        Sidecar callee = start(calls.settings() + ", " + WORKER);
        Sidecar traced = start(calls.settings());
        Sidecar shedding = start(calls.settings().replace("followsPerSecond: 1000", "followsPerSecond: 0"));
        String shed = calls.newTrace();
        assertEquals(parent(shed), overHttp(shedding, shed));
        assertEquals(parent(shed), asFrame(shedding, shed));
        String requested = overHttp(traced, calls.newTrace());
        String framed = asFrame(traced, calls.newTrace());
        String failed = calls.newTrace();
        assertKind("no-instance", TracedCalls.send(traced, "POST /v1/calls?service=nothing", new byte[0], failed));
        swarm.stop(callee);
        swarm.stop(shedding);
        Sidecar plain = swarm.start("{agent: {name: plain}, " + WORKER + "}");
        Eventually.until(
                () -> traced.node().view().roster().find(plain.node().self().id()) != null);
        String passed = TracedCalls.send(traced, "POST /v1/calls?agent=plain", new byte[0], calls.newTrace())
                .body();
        swarm.close(); // which exports the last spans, but waits only a second for that
        calls.receiver.await(
                "the last spans",
                () -> path(requested).size() >= 3
                        && path(framed).size() >= 2
                        && path(passed).size() >= 2);

        assertEquals(
                List.of("call SPAN_KIND_SERVER", "call SPAN_KIND_CLIENT", "POST /v1/calls SPAN_KIND_SERVER"),
                path(requested));
        assertEquals(List.of("call SPAN_KIND_SERVER", "call SPAN_KIND_CLIENT"), path(framed));
        assertEquals(List.of("call SPAN_KIND_CLIENT", "POST /v1/calls SPAN_KIND_SERVER"), path(passed));
        assertEquals(55, passed.length());
        assertTrue(calls.traces().values().stream().allMatch(TracedCalls::isConnected));
        assertNull(calls.traces().get(shed));
        assertEquals(
                List.of("call"),
                calls.traces().getOrDefault(failed, List.of()).stream()
                        .filter(span -> span.span().getStatus().getCode() == StatusCode.STATUS_CODE_ERROR)
                        .map(span -> span.span().getName())
                        .toList(),
                "a failed call is not the request's error");
    }
}
