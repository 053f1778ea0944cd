package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.sidecar.testing.PlainHttp;
import io.murmur.sidecar.testing.Program;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the shipped Collector configuration transforms an agent's signals. */
@Tag("slow")
class CollectorIT {
    private static final String RESOURCE = """
            "resource": {"attributes": [
              {"key": "service.name", "value": {"stringValue": "murmur"}},
              {"key": "service.instance.id", "value": {"stringValue": "0f3a9c2e11d04b77"}},
              {"key": "murmur.agent.id", "value": {"stringValue": "0f3a9c2e11d04b77"}},
              {"key": "murmur.agent.name", "value": {"stringValue": "ada"}},
              {"key": "murmur.agent.zone", "value": {"stringValue": "us"}},
              {"key": "murmur.swarm.name", "value": {"stringValue": "kitchen"}}]}""";

    @TempDir
    private static Path directory = Path.of("");

    private static Collector collector;
    private static Program run;

    @BeforeAll
    static void start() throws Exception {
        collector = new Collector(directory);
        run = collector.start();
    }

    @AfterAll
    static void stop() {
        if (collector != null) {
            collector.close();
        }
    }

    @Test
    void everySeriesNamesTheSwarmTheZoneAndTheAgent() throws Exception {
        send("metrics", """
                {"resourceMetrics": [{%s, "scopeMetrics": [{"metrics": [
                  {"name": "murmur.gossip.rounds", "unit": "{round}", "sum": {
                    "aggregationTemporality": 2, "isMonotonic": true,
                    "dataPoints": [{"asInt": "3", "timeUnixNano": "1"}]}},
                  {"name": "murmur.delay", "unit": "s", "histogram": {
                    "aggregationTemporality": 2,
                    "dataPoints": [{"count": "1", "sum": 2, "bucketCounts": ["1", "0"], "explicitBounds": [5], "timeUnixNano": "1"}]}}
                ]}]}]}""".formatted(RESOURCE));
        run.await("the metrics", () -> shown().size() == 6);
        List<String> others = shown().stream()
                .filter(series -> !series.contains("murmur_swarm_name=\"kitchen\"")
                        || !series.contains("murmur_agent_zone=\"us\"")
                        || !series.contains("murmur_agent_name=\"ada\""))
                .toList();
        assertEquals(List.of(), others);
    }

    /** Returns all series with their values. */
    private static List<String> shown() throws Exception {
        return PlainHttp.get(collector.metricsUrl(), "text/plain")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    @Test
    void anEventAndAWarningAreOneLineEachWithTheAgentsName() throws Exception {
        send("logs", """
                {"resourceLogs": [{%s, "scopeLogs": [{"scope": {"name": "io.murmur"}, "logRecords": [
                  {"timeUnixNano": "1700000000000000000", "severityNumber": 9, "body": {"stringValue": "duplicate of the event"}},
                  {"timeUnixNano": "1700000000000000000", "severityNumber": 13, "severityText": "WARNING", "body": {"stringValue": "the disk is full"},
                   "attributes": [{"key": "exception.stacktrace", "value": {"stringValue": "at Disk.java"}}]},
                  {"timeUnixNano": "1700000000000000000", "severityNumber": 9, "eventName": "murmur.member.state_change",
                   "attributes": [
                     {"key": "murmur.peer.name", "value": {"stringValue": "ben"}},
                     {"key": "murmur.member.state", "value": {"stringValue": "dead"}}]}
                ]}]}]}""".formatted(RESOURCE));
        String time = "2023-11-14T22:13:20Z ada ";
        String event = time + "murmur.member.state_change murmur.peer.name=ben murmur.member.state=dead";
        String warning = time + "WARNING the disk is full";
        run.await("a line of each", () -> printed().containsAll(List.of(event, warning)));
        assertFalse(run.log().contains("duplicate of the event"), "an INFO line is filtered out");
        assertFalse(run.log().contains("Disk.java"), "no stack trace");
    }

    private static List<String> printed() throws Exception {
        return run.log().lines().map(String::strip).toList();
    }

    private static void send(String signal, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(collector.endpoint() + "/v1/" + signal))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            assertEquals(200, client.send(request, BodyHandlers.discarding()).statusCode());
        }
    }
}
