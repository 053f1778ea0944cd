package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.telemetry.OtlpReceiver.ReceivedSpan;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Traces reach the receiving application, and stay complete under load. */
@Tag("slow")
@Timeout(120)
class ApplicationTracesIT {
    private static final int AGENTS = 5;
    private static final byte[] VALUE = {'v'};

    private final TracedCalls calls = new TracedCalls();
    private final TestSwarm swarm = new TestSwarm();

    ApplicationTracesIT() throws IOException {}

    @AfterEach
    void stop() {
        swarm.close();
        calls.close();
    }

    @Test
    void streamsAndHandlersGetTheContextOfTheSpanThatDeliversToThem() throws Exception {
        Sidecar sender = swarm.start("{" + calls.settings() + "}");
        Requests receiver =
                Requests.to(swarm.start("{events: {handlers: [{on: query, name: env, run: [printenv, TRACEPARENT]}]}, "
                        + "agent: {zone: work}, " + calls.settings() + "}"));
        swarm.awaitMembers();
        String trace = calls.newTrace();
        Map<String, String> contexts = new HashMap<>();
        try (Events changes = receiver.events("/v1/watch?prefix=k", null);
                Events events = receiver.events("/v1/events", null);
                Events queries = receiver.events("/v1/queries/ask", null)) {
            List.of(changes.next(), events.next(), queries.next())
                    .forEach(first -> assertEquals("ready", first.name()));
            Requests.to(sender).put("/v1/entries/k0", "v");
            assertFalse(changes.next().data().contains("traceparent"));
            for (String request :
                    List.of("PUT /v1/entries/k1", "POST /v1/events/deploy", "POST /v1/queries/ask?within=1s")) {
                TracedCalls.send(sender, request, VALUE, trace);
            }
            contexts.put("deliver watch", traceparent(changes));
            contexts.put("deliver event", traceparent(events));
            contexts.put("deliver query", traceparent(queries));
        }
        String answers = TracedCalls.send(sender, "POST /v1/queries/env?zone=work&within=30s", VALUE, trace)
                .body();
        contexts.put(
                "handler query",
                new ObjectMapper()
                        .readTree(answers)
                        .at("/answers/0/answer")
                        .asText()
                        .strip());

        Eventually.until(() -> calls.receiver.spans().stream()
                        .filter(span -> ("00-" + trace + "-" + span.id() + "-01")
                                .equals(contexts.get(span.span().getName())))
                        .count()
                == contexts.size());
    }

    private static String traceparent(Events stream) throws IOException {
        return new ObjectMapper()
                .readTree(stream.next().data())
                .path("traceparent")
                .asText();
    }

    @Test
    void aRequestThatTheAgentSamplesIsOneTraceWithItsWrite() throws Exception {
        String settings = "{telemetry: {endpoint: '%s', spanShare: 1}}".formatted(calls.receiver.endpoint());
        Sidecar writer = swarm.start(settings);
        swarm.start(settings);
        swarm.awaitMembers();
        Requests.to(writer).put("/v1/entries/colour", "red");

        Eventually.until(() -> calls.traces().values().stream()
                .anyMatch(trace -> List.of("PUT", "create", "process").stream()
                        .allMatch(name -> TracedCalls.agents(trace, name) == 1)));
    }

    /** The agents stop before the count, which exports all their spans. */
    @Test
    void farAboveTheDefaultRateTheTracesThatRemainAreComplete() throws Exception {
        for (int i = 0; i < AGENTS; i++) {
            swarm.start("{telemetry: {endpoint: '%s'}}".formatted(calls.receiver.endpoint()));
        }
        swarm.awaitMembers();
        Set<String> sent = new TreeSet<>();
        for (int i = 0; i < 2_000; i++) {
            String trace = calls.newTrace();
            sent.add(trace);
            assertEquals(
                    200,
                    TracedCalls.send(swarm.agents().get(i % AGENTS), "PUT /v1/entries/k" + i, VALUE, trace)
                            .statusCode());
        }
        swarm.awaitConvergence();
        swarm.close();

        // a stopping agent waits only a second for its last export
        var _ = Eventually.read(() -> count(sent), count -> count.all() >= 50 && count.complete() >= .99 * count.all());
    }

    private record TraceCount(long complete, int all) {}

    private TraceCount count(Set<String> sent) {
        Map<String, List<ReceivedSpan>> traces = calls.traces();
        traces.keySet().retainAll(sent);
        long complete = traces.values().stream()
                .filter(trace -> trace.size() == AGENTS + 1 && TracedCalls.isConnected(trace))
                .count();
        return new TraceCount(complete, traces.size());
    }
}
