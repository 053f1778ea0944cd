package io.murmur.schema.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.schema.check.Examples;
import io.murmur.schema.registry.Checked;
import io.murmur.schema.registry.Resolved;
import io.opentelemetry.exporter.otlp.http.metrics.OtlpHttpMetricExporter;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code murmur schema live-check} as a separate process, fed by {@code emit} or by an in-process SDK. */
@Tag("slow")
@Timeout(120)
class LiveCheckIT {
    private static final Pattern READY = Pattern.compile(
            "listening on 127\\.0\\.0\\.1: OTLP over gRPC at (\\d+), over HTTP at (\\d+), admin at (\\d+)");

    private final List<Process> started = new ArrayList<>();

    @TempDir
    private Path folder = Path.of("");

    @AfterEach
    void kill() {
        started.forEach(Process::destroyForcibly);
    }

    /** A running live-check and its ports. */
    private record Listening(Process process, Path out, int grpc, int http, int admin) {
        int stop() throws Exception {
            try (HttpClient client = HttpClient.newHttpClient()) {
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + admin + "/stop"))
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build();
                assertEquals(
                        200,
                        client.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode());
            }
            return process.waitFor();
        }

        String output() throws IOException {
            return Files.readString(out);
        }
    }

    /** A file, because a report can be larger than a pipe's buffer. */
    private Path outputOf(int process) {
        return folder.resolve(process + ".out");
    }

    private Process run(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                SchemaCommand.class.getName()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .redirectOutput(outputOf(started.size()).toFile())
                .start();
        started.add(process);
        return process;
    }

    private Listening listen(String... arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of(
                "live-check",
                "--registry",
                "../registry",
                "--grpc-port",
                "0",
                "--http-port",
                "0",
                "--admin-port",
                "0"));
        all.addAll(List.of(arguments));
        Process process = run(all.toArray(String[]::new));
        BufferedReader err = process.errorReader(StandardCharsets.UTF_8);
        StringBuilder stderr = new StringBuilder();
        for (@Nullable String line = err.readLine(); line != null; line = err.readLine()) {
            Matcher ready = READY.matcher(line);
            if (ready.matches()) {
                return new Listening(
                        process, outputOf(started.indexOf(process)), port(ready, 1), port(ready, 2), port(ready, 3));
            }
            stderr.append(line).append('\n');
        }
        throw new AssertionError("never listened: " + stderr);
    }

    private static int port(Matcher ready, int group) {
        return Integer.parseInt(ready.group(group));
    }

    @Test
    void emitCoversTheEntireRegistry() throws Exception {
        Listening live = listen();
        Process emit = run("emit", "--registry", "../registry", "--endpoint", "http://127.0.0.1:" + live.grpc());

        assertEquals(0, emit.waitFor());
        assertEquals(0, live.stop());
        String output = live.output();
        assertTrue(output.matches("[0-9,]+ samples: 0 violations, .*; 100\\.0 % of the registry seen\n"), output);
    }

    @Test
    void aViolationIsReportedAndFailsTheCheck() throws Exception {
        Listening live = listen("--json");
        violate(live.http());

        assertEquals(1, live.stop());
        JsonNode report = new ObjectMapper().readTree(live.output());
        assertEquals(
                1, report.at("/statistics/advice_type_counts/missing_metric").asInt());
        assertEquals(
                1,
                report.at("/statistics/seen_non_registry_metrics/murmur.cups").asInt());
        JsonNode metric = report.at("/samples").findParents("metric").getFirst().get("metric");
        assertEquals("murmur.cups", metric.get("name").asText());
        assertEquals("counter", metric.get("instrument").asText());
        assertEquals(1, metric.at("/data_points/0/value").asInt());
        assertEquals(
                "violation",
                metric.at("/live_check_result/highest_advice_level").asText());
        assertEquals(
                "missing_metric",
                metric.at("/live_check_result/all_advice/0/id").asText());
        assertEquals(
                "metric",
                metric.at("/live_check_result/all_advice/0/signal_type").asText());
        assertTrue(report.at("/coverage/missing").size() > 100);
    }

    @Test
    void aSignalStillProducesTheReportAndExitCode() throws Exception {
        Listening live = listen();
        violate(live.http());
        live.process().destroy(); // a signal, like Ctrl-C

        assertEquals(1, live.process().waitFor());
        String output = live.output();
        assertTrue(
                output.startsWith(
                        "violation missing_metric, metric 'murmur.cups': Metric does not exist in the registry.\n"),
                output);
    }

    @Test
    void stopsAfterTheInactivityTimeout() throws Exception {
        Listening live = listen("--inactivity-timeout", "1");

        assertTrue(live.process().waitFor(1, TimeUnit.MINUTES));
        assertEquals(0, live.process().exitValue());
        assertTrue(live.output().contains("\n0 samples: 0 violations"));
    }

    @Test
    void stopsAfterTheGivenDuration() throws Exception {
        Listening live = listen("--seconds", "1");

        assertTrue(live.process().waitFor(1, TimeUnit.MINUTES));
        assertEquals(0, live.process().exitValue());
    }

    @Test
    void aPortInUseIsReported() throws Exception {
        Listening live = listen();
        Process second = run(
                "live-check",
                "--registry",
                "../registry",
                "--grpc-port",
                "0",
                "--admin-port",
                "0",
                "--http-port",
                String.valueOf(live.http()));

        assertEquals(2, second.waitFor());
        String stderr = new String(second.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(stderr.startsWith("murmur schema: "), stderr);
        assertTrue(stderr.contains("Address already in use"), stderr);
    }

    private static void violate(int httpPort) throws IOException {
        Resource resource = Resource.create(Examples.resource(Resolved.schema(Checked.read(Path.of("../registry")))));
        InMemoryMetricReader reader = InMemoryMetricReader.create();
        try (SdkMeterProvider provider = SdkMeterProvider.builder()
                        .setResource(resource)
                        .registerMetricReader(reader)
                        .build();
                MetricExporter exporter = OtlpHttpMetricExporter.builder()
                        .setEndpoint("http://127.0.0.1:" + httpPort + "/v1/metrics")
                        .setTimeout(Duration.ofMinutes(1))
                        .build()) {
            provider.get("test").counterBuilder("murmur.cups").build().add(1);
            assertTrue(exporter.export(reader.collectAllMetrics())
                    .join(1, TimeUnit.MINUTES)
                    .isSuccess());
        }
    }
}
