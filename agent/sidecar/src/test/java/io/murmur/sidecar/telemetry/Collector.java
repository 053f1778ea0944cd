package io.murmur.sidecar.telemetry;

import io.murmur.sidecar.testing.Ports;
import io.murmur.sidecar.testing.Program;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The real OpenTelemetry Collector with the configuration that users are given, at ports of its own. */
public final class Collector implements AutoCloseable {
    /** What is built of builder.yaml, beside this configuration. */
    private static final Path CONFIGURATION =
            Path.of("../telemetry/collector/collector.yaml").toAbsolutePath();

    private static final String HASTE = """
            processors: {batch: {timeout: 100ms}}
            connectors: {span_metrics: {metrics_flush_interval: 500ms, metrics_expiration: 30s}}
            exporters: {prometheus: {metric_expiration: 30s}}
            """;

    private final Path folder;
    private final String binary = Program.onThePath("otelcol");
    private final List<Integer> ports = Ports.free(5);
    private final List<Program> runs = new ArrayList<>();

    /**
     * One that does not run yet.
     *
     * @param folder for its files
     */
    public Collector(Path folder) {
        this.folder = folder;
    }

    /** Where agents send to, whether it runs or not. */
    public String endpoint() {
        return "http://127.0.0.1:" + ports.get(0);
    }

    /** Where Prometheus scrapes it. */
    public int metricsPort() {
        return ports.get(1);
    }

    /** Where Prometheus reads what the Collector tells of itself. */
    public int ownPort() {
        return ports.get(4);
    }

    /**
     * Runs until it is ready, faster than the user's, so that a test need not wait.
     *
     * @param more configurations that are merged into the first, in order
     */
    Program start(String... more) throws Exception {
        List<String> all = new ArrayList<>(List.of(HASTE));
        all.addAll(List.of(more));
        return startAsGiven(all.toArray(String[]::new));
    }

    /**
     * Runs until it is ready. Nothing differs from the user's but its ports.
     *
     * @param more configurations that are merged into the first, in order
     */
    public Program startAsGiven(String... more) throws Exception {
        List<String> command = new ArrayList<>(List.of(binary, "--config=file:" + CONFIGURATION));
        List<String> all = new ArrayList<>(List.of(places()));
        all.addAll(List.of(more));
        for (String configuration : all) {
            Path file = Files.createTempFile(folder, "collector", ".yaml");
            Files.writeString(file, configuration);
            command.add("--config=file:" + file);
        }
        Program run = Program.start("otelcol", folder, command, Map.of());
        runs.add(run);
        run.awaitAnswer(URI.create("http://127.0.0.1:" + ports.get(2)));
        return run;
    }

    private String places() {
        return """
                extensions: {health_check: {endpoint: "127.0.0.1:%3$d"}}
                receivers: {otlp: {protocols: {http: {endpoint: "127.0.0.1:%1$d"}, grpc: {endpoint: "127.0.0.1:%4$d"}}}}
                exporters: {prometheus: {endpoint: "127.0.0.1:%2$d"}}
                service: {telemetry: {metrics: {readers: [{pull: {exporter: {prometheus: {host: 127.0.0.1, port: %5$d}}}}]}}}
                """.formatted(ports.toArray());
    }

    /** A configuration in which traces go on to an OTLP receiver, as they would to whatever keeps them. */
    static String onwards(String endpoint) {
        return """
                exporters: {otlp_http/onwards: {endpoint: "%s", compression: none}}
                service: {pipelines: {traces: {exporters: [span_metrics, otlp_http/onwards]}}}
                """.formatted(endpoint);
    }

    /** A configuration that counts the spans of each agent by themselves, as the first one says. */
    static String spansByAgent() {
        return """
                connectors: {span_metrics: {resource_metrics_key_attributes: [service.name, service.instance.id]}}
                service: {pipelines: {metrics/spans: {processors: [transform/names]}}}
                """;
    }

    /** What Prometheus reads. */
    URI shown() {
        return URI.create("http://127.0.0.1:" + metricsPort() + "/metrics");
    }

    @Override
    public void close() {
        runs.forEach(Program::close);
    }
}
