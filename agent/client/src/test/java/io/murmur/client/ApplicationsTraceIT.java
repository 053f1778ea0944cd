package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two applications with OpenTelemetry's SDKs, a tree of real agents, the real Collector and the real Jaeger. */
@Tag("slow")
@Timeout(300)
class ApplicationsTraceIT {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** Prints the id of its trace. */
    private static final String WRITER = """
            import sys
            import murmur
            from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
            from opentelemetry.sdk.resources import Resource
            from opentelemetry.sdk.trace import TracerProvider
            from opentelemetry.sdk.trace.export import SimpleSpanProcessor

            traces = TracerProvider(resource=Resource({"service.name": "planner"}))
            traces.add_span_processor(SimpleSpanProcessor(OTLPSpanExporter(sys.argv[2])))
            with murmur.Client(sys.argv[1]) as swarm, traces.get_tracer("test").start_as_current_span("plan") as span:
                swarm.entries.put("job/1", "index")
                print(f"{span.get_span_context().trace_id:032x}")
            """;

    @Test
    void pythonWritesAndJavaWatchesInAnotherGroupInOneTrace(@TempDir Path bin) throws Exception {
        assumeTrue(
                python("import aiohttp, opentelemetry.sdk, opentelemetry.exporter.otlp.proto.http")
                        .isPresent(),
                "skipped: there is no python3 with the packages of .ci/requirements.txt");
        for (String program : List.of("jaeger", "otelcol")) {
            Files.createSymbolicLink(bin.resolve(program), onThePath(program));
        }
        try (DevSwarm swarm = new DevSwarm(Map.of("PATH", bin.toString()), "5", "--observe")) {
            JsonNode writer = swarm.document().at("/agents/0");
            int watcher = 0;
            while (swarm.document().get("agents").get(watcher).get("group").equals(writer.get("group"))) {
                watcher++;
            }
            String otlp = swarm.document().at("/observe/otlp").asText() + "/v1/traces";
            String trace;
            try (SwarmWatch<EntryChange> watch = swarm.client(watcher).entries().watch("job/")) {
                trace = python(WRITER, writer.get("api").asText(), otlp).orElseThrow();
                var _ = DevSwarm.first(watch, _ -> !watch.traceparent().isEmpty());
                exportSpan(watch.traceparent(), otlp);
            }

            URI query =
                    URI.create(swarm.document().at("/observe/trace").asText()).resolve("/api/traces/" + trace);
            String path = awaitPath(query);

            for (JsonNode agent : List.of(writer, swarm.document().get("agents").get(watcher))) {
                assertTrue(path.contains(agent.get("id").asText()), path);
            }
        }
    }

    private static void exportSpan(String traceparent, String otlp) {
        String[] parts = traceparent.split("-", -1);
        SpanContext parent = SpanContext.createFromRemoteParent(
                parts[1], parts[2], TraceFlags.fromHex(parts[3], 0), TraceState.getDefault());
        try (SdkTracerProvider traces = SdkTracerProvider.builder()
                .setResource(Resource.create(Attributes.of(AttributeKey.stringKey("service.name"), "worker")))
                .addSpanProcessor(SimpleSpanProcessor.create(
                        OtlpHttpSpanExporter.builder().setEndpoint(otlp).build()))
                .build()) {
            traces.get("test")
                    .spanBuilder("work")
                    .setParent(Context.root().with(Span.wrap(parent)))
                    .startSpan()
                    .end();
        }
    }

    /** Waits until the parents of the worker's span lead to the planner's. Returns the resources along that path. */
    private static String awaitPath(URI query) {
        while (true) {
            JsonNode trace = read(query).at("/data/0");
            assertFalse(Thread.interrupted(), () -> "no path from the planner to the worker in " + trace);
            Map<String, JsonNode> spans = new HashMap<>();
            JsonNode span = null;
            for (JsonNode each : trace.path("spans")) {
                spans.put(each.get("spanID").asText(), each);
                span = each.get("operationName").asText().equals("work") ? each : span;
            }
            List<JsonNode> resources = new ArrayList<>();
            for (;
                    span != null;
                    span = spans.get(span.at("/references/0/spanID").asText())) {
                resources.add(trace.get("processes").get(span.get("processID").asText()));
                if (span.get("operationName").asText().equals("plan")) {
                    assertEquals(
                            "worker", resources.getFirst().get("serviceName").asText());
                    assertEquals(
                            "planner", resources.getLast().get("serviceName").asText());
                    return resources.toString();
                }
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /** Jaeger responds with 404 until the first span has arrived. */
    private static JsonNode read(URI query) {
        try (InputStream body = query.toURL().openStream()) {
            return new ObjectMapper().readTree(body);
        } catch (IOException e) {
            return new ObjectMapper().missingNode();
        }
    }

    /** Returns what a script prints; empty if it fails. */
    private static Optional<String> python(String script, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(onThePath("python3").toString(), "-B", "-c", script));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("PYTHONPATH", "../python/src");
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() == 0 ? Optional.of(printed.strip()) : Optional.empty();
    }

    private static Path onThePath(String program) {
        Optional<Path> found = Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, program).toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(found.isPresent(), "skipped: there is no '" + program + "' on the PATH");
        return found.orElseThrow();
    }
}
