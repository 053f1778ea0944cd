package io.murmur.sidecar.feature.telemetry;

import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.testing.Program;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A real OpenTelemetry Collector with the shipped configuration, on free ports. */
public final class Collector implements AutoCloseable {
    /** The binary is built from builder.yaml in the same directory. */
    private static final Path CONFIGURATION =
            Path.of("../telemetry/collector/collector.yaml").toAbsolutePath();

    private static final String SHORT_INTERVALS = """
            processors: {batch: {timeout: 100ms}}
            connectors: {span_metrics: {metrics_flush_interval: 500ms, metrics_expiration: 30s}}
            exporters: {prometheus: {metric_expiration: 30s}}
            """;

    private final Path directory;
    private final String binary = Program.onThePath("otelcol");
    private final List<Integer> ports = Ports.free(5);
    private final List<Program> runs = new ArrayList<>();

    /**
     * Prepares a Collector without starting it.
     *
     * @param directory the directory for its files
     */
    public Collector(Path directory) {
        this.directory = directory;
    }

    /** Returns the OTLP endpoint, even while the Collector is stopped. */
    public String endpoint() {
        return "http://127.0.0.1:" + ports.get(0);
    }

    String grpcEndpoint() {
        return "http://127.0.0.1:" + ports.get(3);
    }

    /** Returns the port that exposes the agents' metrics. */
    public int metricsPort() {
        return ports.get(1);
    }

    /** Returns the port that exposes the Collector's internal metrics. */
    public int ownPort() {
        return ports.get(4);
    }

    /**
     * Starts the Collector with short intervals, and waits until it is ready.
     *
     * @param more configurations to merge into the shipped one, in order
     */
    Program start(String... more) throws Exception {
        List<String> all = new ArrayList<>(List.of(SHORT_INTERVALS));
        all.addAll(List.of(more));
        return startAsGiven(all.toArray(String[]::new));
    }

    /**
     * Starts the Collector with only its ports changed, and waits until it is ready.
     *
     * @param more configurations to merge into the shipped one, in order
     */
    public Program startAsGiven(String... more) throws Exception {
        List<String> command = new ArrayList<>(List.of(binary, "--config=file:" + CONFIGURATION));
        List<String> all = new ArrayList<>(List.of(portOverrides()));
        all.addAll(List.of(more));
        for (String configuration : all) {
            Path file = Files.createTempFile(directory, "collector", ".yaml");
            Files.writeString(file, configuration);
            command.add("--config=file:" + file);
        }
        Program run = Program.start("otelcol", directory, command, Map.of());
        runs.add(run);
        run.awaitOk(URI.create("http://127.0.0.1:" + ports.get(2)));
        return run;
    }

    private String portOverrides() {
        return """
                extensions: {health_check: {endpoint: "127.0.0.1:%3$d"}}
                receivers: {otlp: {protocols: {http: {endpoint: "127.0.0.1:%1$d"}, grpc: {endpoint: "127.0.0.1:%4$d"}}}}
                exporters: {prometheus: {endpoint: "127.0.0.1:%2$d"}}
                service: {telemetry: {metrics: {readers: [{pull: {exporter: {prometheus: {host: 127.0.0.1, port: %5$d}}}}]}}}
                """.formatted(ports.toArray());
    }

    /** Returns a configuration that forwards traces to an OTLP receiver, in place of a tracing backend. */
    static String forwardTo(String endpoint) {
        return """
                exporters: {otlp_http/onwards: {endpoint: "%s", compression: none}}
                service: {pipelines: {traces: {exporters: [span_metrics, otlp_http/onwards]}}}
                """.formatted(endpoint);
    }

    /** Returns the configuration for per-agent span metrics that collector.yaml suggests. */
    static String spansByAgent() {
        return """
                connectors: {span_metrics: {resource_metrics_key_attributes: [service.name, service.instance.id]}}
                service: {pipelines: {metrics/spans: {processors: [transform/names]}}}
                """;
    }

    /** Returns the URL that Prometheus scrapes. */
    URI metricsUrl() {
        return URI.create("http://127.0.0.1:" + metricsPort() + "/metrics");
    }

    @Override
    public void close() {
        runs.forEach(Program::close);
    }
}
