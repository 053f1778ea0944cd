package io.murmur.sidecar.feature.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.telemetry.OtlpReceiver.ReceivedSpan;
import io.murmur.sidecar.run.Sidecar;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends requests, each in a trace of its own, and checks those traces. */
final class TracedCalls implements AutoCloseable {
    static final String CALLER = "00f067aa0ba902b7";

    final OtlpReceiver receiver = new OtlpReceiver();
    private final List<Expected> expected = new ArrayList<>();
    private int sent;

    /** @param work the name of a span that {@code agents} agents must have */
    private record Expected(Sidecar agent, String request, String trace, String work, int agents) {}

    TracedCalls() throws IOException {}

    /** Returns the settings of an agent that exports only the traces of callers. */
    String settings() {
        return "telemetry: {endpoint: '%s', spanShare: 0, followsPerSecond: 1000}".formatted(receiver.endpoint());
    }

    String newTrace() {
        return "%032x".formatted(++sent);
    }

    static HttpResponse<String> send(Sidecar agent, String request, byte[] body, String trace)
            throws IOException, InterruptedException {
        Requests api = Requests.to(agent);
        int space = request.indexOf(' ');
        return api.send(api.request(request.substring(space + 1))
                .header("traceparent", "00-" + trace + "-" + CALLER + "-01")
                .header("Accept", request.startsWith("GET /v1/entries/") ? "application/octet-stream" : "*/*")
                .method(request.substring(0, space), BodyPublishers.ofByteArray(body)));
    }

    /** Sends a request, and expects a span with some name at a number of agents. Returns the response's body. */
    String call(Sidecar agent, String request, byte[] body, String work, int agents)
            throws IOException, InterruptedException {
        String trace = newTrace();
        HttpResponse<String> response = send(agent, request, body, trace);
        expected.add(new Expected(agent, request + " (" + response.statusCode() + ")", trace, work, agents));
        return response.body();
    }

    /** Waits until every trace has its work, and each span its parent. */
    void awaitAll() throws InterruptedException {
        try {
            receiver.await("the traces", () -> lacking().isEmpty());
        } catch (AssertionError e) {
            throw new AssertionError(String.join("\n", lacking()), e);
        }
    }

    /** Waits until the agents' buffers have the spans that the receiver has. */
    void awaitFetched() throws Exception {
        for (Expected each : expected) {
            Eventually.until(() -> {
                JsonNode fetched = new ObjectMapper()
                        .readTree(Requests.to(each.agent)
                                .get("/v1/traces/" + each.trace)
                                .body());
                return fetched.findParents("startTimeUnixNano").stream()
                        .map(TracedCalls::describe)
                        .collect(Collectors.toSet())
                        .equals(traces().getOrDefault(each.trace, List.of()).stream()
                                .map(TracedCalls::describe)
                                .collect(Collectors.toSet()));
            });
        }
    }

    private static List<Object> describe(JsonNode span) {
        return List.of(
                Stream.of("spanId", "parentSpanId", "name", "kind", "startTimeUnixNano", "endTimeUnixNano")
                        .map(field -> span.path(field).asText())
                        .toList(),
                span.path("status").path("code").asInt(),
                span.path("attributes")
                        .valueStream()
                        .collect(Collectors.toMap(
                                each -> each.path("key").asText(),
                                each -> each.path("value").elements().next().asText())));
    }

    private static List<Object> describe(ReceivedSpan received) {
        Span span = received.span();
        return List.of(
                Stream.of(
                                received.id(),
                                received.parent(),
                                span.getName(),
                                span.getKindValue(),
                                span.getStartTimeUnixNano(),
                                span.getEndTimeUnixNano())
                        .map(String::valueOf)
                        .toList(),
                span.getStatus().getCodeValue(),
                span.getAttributesList().stream()
                        .collect(Collectors.toMap(
                                KeyValue::getKey,
                                each -> each.getValue()
                                        .getAllFields()
                                        .values()
                                        .iterator()
                                        .next()
                                        .toString())));
    }

    private List<String> lacking() {
        Map<String, List<ReceivedSpan>> traces = traces();
        List<String> lacking = new ArrayList<>();
        for (Expected each : expected) {
            List<ReceivedSpan> trace = traces.getOrDefault(each.trace, List.of());
            if (agents(trace, each.work) < each.agents || !isConnected(trace)) {
                lacking.add(each + " has "
                        + trace.stream().map(span -> span.span().getName()).toList());
            }
        }
        return lacking;
    }

    Map<String, List<ReceivedSpan>> traces() {
        return receiver.spans().stream().collect(Collectors.groupingBy(ReceivedSpan::trace));
    }

    /** Returns how many agents have a span whose name starts with a text. */
    static long agents(List<ReceivedSpan> trace, String name) {
        return trace.stream()
                .filter(span -> span.span().getName().startsWith(name))
                .map(ReceivedSpan::agent)
                .distinct()
                .count();
    }

    static boolean isConnected(List<ReceivedSpan> trace) {
        Set<String> ids = trace.stream().map(ReceivedSpan::id).collect(Collectors.toSet());
        return ids.size() == trace.size()
                && trace.stream().allMatch(span -> span.parent().equals(CALLER) || ids.contains(span.parent()));
    }

    @Override
    public void close() {
        receiver.close();
    }
}
