package io.murmur.sidecar.cli.observe;

import io.murmur.sidecar.cli.observe.Programs.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Configures Jaeger, the Collector and Prometheus: every listener on loopback, and intervals of a few seconds. */
final class Servers {
    /** How often agents export, and Prometheus scrapes and evaluates. */
    static final String INTERVAL = "2s";

    /** Bounds Jaeger's memory. */
    private static final int TRACES_MAX = 50_000;

    /** The listeners of Jaeger 1 that nothing uses. Unlike flags, variables are ignored by versions that lack them. */
    private static final List<String> UNUSED_LISTENERS = List.of(
            "COLLECTOR_OTLP_GRPC_HOST_PORT",
            "COLLECTOR_GRPC_SERVER_HOST_PORT",
            "COLLECTOR_HTTP_SERVER_HOST_PORT",
            "QUERY_GRPC_SERVER_HOST_PORT",
            "ADMIN_HTTP_HOST_PORT",
            "HTTP_SERVER_HOST_PORT",
            "PROCESSOR_JAEGER_COMPACT_SERVER_HOST_PORT",
            "PROCESSOR_JAEGER_BINARY_SERVER_HOST_PORT",
            "PROCESSOR_ZIPKIN_COMPACT_SERVER_HOST_PORT");

    /** Jaeger would otherwise send traces of its own queries to the default ports. */
    private static final Map<String, String> UNTRACED =
            Map.of("OTEL_TRACES_SAMPLER", "always_off", "JAEGER_DISABLED", "true");

    private final ShippedFiles files;
    private final Path directory;

    Servers(ShippedFiles files, Path directory) {
        this.files = files;
        this.directory = directory;
    }

    /** Returns Jaeger 2 and Jaeger 1, with OTLP/HTTP and the user interface at these addresses. */
    List<Server> jaeger(String otlp, String ui) throws IOException {
        Path configuration = write("jaeger.yaml", """
                receivers: {otlp: {protocols: {http: {endpoint: "%s"}}}}
                exporters: {jaeger_storage_exporter: {trace_storage: memory}}
                extensions:
                  jaeger_storage: {backends: {memory: {memory: {max_traces: %s}}}}
                  jaeger_query: {storage: {traces: memory}, http: {endpoint: "%s"}, grpc: {endpoint: "%s"}}
                service:
                  extensions: [jaeger_storage, jaeger_query]
                  pipelines: {traces: {receivers: [otlp], exporters: [jaeger_storage_exporter]}}
                  telemetry: {metrics: {level: none}}
                """.formatted(otlp, TRACES_MAX, ui, Loopback.freeAddress()));
        Map<String, String> variables = new HashMap<>(UNTRACED);
        for (String listener : UNUSED_LISTENERS) {
            variables.put(listener, Loopback.freeAddress());
        }
        List<String> flags = List.of(
                "--collector.otlp.enabled=true",
                "--collector.otlp.http.host-port=" + otlp,
                "--query.http-server.host-port=" + ui,
                "--memory.max-traces=" + TRACES_MAX);
        String ready = "http://" + ui + "/api/services";
        return List.of(
                new Server("jaeger", List.of("--config=file:" + configuration), UNTRACED, ready),
                new Server("jaeger-all-in-one", flags, variables, ready));
    }

    /**
     * Returns the Collector's distributions, with the shipped configuration.
     *
     * @param otlp the address of OTLP/HTTP
     * @param metrics the address that exposes the agents' metrics
     * @param ownPort the port that exposes the Collector's own metrics
     * @param traces the URL to forward traces to, or null
     */
    List<Server> collector(String otlp, String metrics, int ownPort, @Nullable String traces) throws IOException {
        String health = Loopback.freeAddress();
        List<Path> configurations = new ArrayList<>(List.of(files.collector()));
        configurations.add(write(
                "collector.yaml", """
                extensions: {health_check: {endpoint: "%s"}}
                receivers: {otlp: {protocols: {http: {endpoint: "%s"}, grpc: {endpoint: "%s"}}}}
                processors: {batch: {timeout: 200ms}}
                connectors: {span_metrics: {metrics_flush_interval: %s}}
                exporters: {prometheus: {endpoint: "%s", metric_expiration: 15s}}
                service:
                  telemetry:
                    metrics:
                      readers:
                        - pull: {exporter: {prometheus: {host: 127.0.0.1, port: %s}}}
                """.formatted(health, otlp, Loopback.freeAddress(), INTERVAL, metrics, ownPort)));
        if (traces != null) {
            configurations.add(write("traces.yaml", """
                    exporters: {otlp_http/traces: {endpoint: "%s"}}
                    service:
                      pipelines:
                        traces/jaeger:
                          receivers: [otlp]
                          processors: [memory_limiter, transform/agents, batch]
                          exporters: [otlp_http/traces]
                    """.formatted(traces)));
        }
        List<String> arguments =
                configurations.stream().map(file -> "--config=file:" + file).toList();
        // The core distribution is also named otelcol, but lacks components that the configuration needs.
        return List.of(
                new Server("otelcol-contrib", arguments, Map.of(), "http://" + health),
                new Server("otelcol", arguments, Map.of(), "http://" + health));
    }

    /**
     * Returns Prometheus, with the shipped rules.
     *
     * @param jobs the addresses to scrape, by job
     * @param viewerPort the port of the only pages that may query it from a browser
     */
    List<Server> prometheus(String address, Map<String, List<String>> jobs, int viewerPort) throws IOException {
        StringBuilder text = new StringBuilder(
                """
                global: {scrape_interval: %1$s, evaluation_interval: %1$s}
                rule_files: ['%2$s']
                scrape_configs:
                """.formatted(INTERVAL, files.rules().toString().replace("'", "''")));
        jobs.forEach((job, targets) ->
                text.append("- {job_name: %s, honor_labels: %s, static_configs: [{targets: ['%s']}]}\n"
                        .formatted(job, job.equals("swarm"), String.join("', '", targets))));
        Path configuration = write("prometheus.yaml", text.toString());
        List<String> flags = List.of(
                "--config.file=" + configuration,
                "--storage.tsdb.path=" + directory.resolve("series"),
                "--storage.tsdb.retention.time=1d",
                "--web.listen-address=" + address,
                "--web.cors.origin=http://(127\\.0\\.0\\.1|localhost):" + viewerPort,
                "--enable-feature=exemplar-storage");
        return List.of(new Server("prometheus", flags, Map.of(), "http://" + address + "/-/ready"));
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }
}
