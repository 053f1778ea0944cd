package io.murmur.sidecar.cli.observe;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.murmur.config.ConfigReader;
import io.murmur.schema.MurmurAttributes;
import io.murmur.sidecar.api.http.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Jaeger, the Collector, Prometheus and the viewer of the dashboards, for a local swarm. Each is optional: without the
 * Collector, agents send spans to Jaeger, and Prometheus scrapes them.
 *
 * <p>One thread at a time calls the steps, in their order. Any thread may close.
 */
public final class Backends implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    /** The user's settings may sample the write away, so its spans are not awaited for ever. */
    private static final int TRACE_POLLS_MAX = 75;

    /** Rates then cover 20 s, which also suits the simulator and agents with the default interval. */
    private static final String VIEWER_STEP = "5s";

    private final ShippedFiles files = ShippedFiles.find();
    private final Path directory;
    private final Consumer<String> warnings;
    private final Programs programs;
    private final List<String> scrapedAgents = new ArrayList<>();
    private @Nullable Path bundle;
    private @Nullable String jaeger;
    private @Nullable String jaegerOtlp;
    private @Nullable String collectorOtlp;
    private @Nullable String prometheus;
    private @Nullable HttpServer viewer;
    private boolean closed;

    /**
     * Where to see the swarm. A URL is null if its program does not run.
     *
     * @param trace the trace of one write, in Jaeger or else in an agent's page
     * @param otlp where applications and the simulator can export to, with OTLP/HTTP
     */
    public record AddressesDocument(
            @Nullable String dashboard,
            String trace,
            @Nullable String prometheus,
            @Nullable String otlp) {}

    /**
     * A write that was made as a traced application makes it.
     *
     * @param span the id of the application's span, which is the parent of the agents' spans
     * @param page the URL of its trace in an agent's page
     */
    public record TracedWrite(String trace, String span, Instant start, Instant end, String page) {}

    /** The settings that the viewer reads. */
    private record ViewerDocument(
            String prometheus,
            String alerts,
            String scrapeInterval,
            @Nullable String jaeger,
            List<String> dashboards) {}

    /**
     * Starts nothing yet.
     *
     * @param directory for configurations, data and logs; the caller deletes it
     * @param warnings receives one line for each program that is missing or fails
     */
    public Backends(Path directory, Consumer<String> warnings) {
        this.directory = directory.toAbsolutePath();
        this.warnings = warnings;
        this.programs = new Programs(this.directory, warnings);
    }

    /** Finds or builds the viewer, which can take minutes. */
    public void prepare() throws IOException, InterruptedException {
        files.require();
        Files.createDirectory(directory);
        if (Programs.find("prometheus").isPresent()) {
            bundle = ViewerBundle.obtain(files.viewer(), directory.resolve("viewer"), programs, warnings)
                    .orElse(null);
        }
    }

    /** Starts the programs for that many agents, and blocks without a timeout until they are ready. */
    public void start(int agents) throws IOException, InterruptedException {
        Servers servers = new Servers(files, directory);
        startJaeger(servers);
        Map<String, List<String>> jobs = startCollector(servers, agents);
        String address = Loopback.freeAddress();
        int viewerPort = Loopback.freePort();
        if (programs.serve(servers.prometheus(address, jobs, viewerPort))) {
            prometheus = "http://" + address;
            serveViewer(viewerPort, prometheus);
        } else {
            warnings.accept("for dashboards, put `prometheus` and `npm` on the PATH"
                    + " (Debian and Ubuntu: `sudo apt-get install prometheus npm`)");
        }
        if (collectorOtlp == null && (prometheus != null || jaeger != null)) {
            warnings.accept("no Collector, so no span metrics: download `otelcol-contrib` 0.155 or newer from"
                    + " https://github.com/open-telemetry/opentelemetry-collector-releases/releases,"
                    + " and put it on the PATH");
        }
    }

    private void startJaeger(Servers servers) throws IOException, InterruptedException {
        String otlp = Loopback.freeAddress();
        String ui = Loopback.freeAddress();
        if (programs.serve(servers.jaeger(otlp, ui))) {
            jaeger = "http://" + ui;
            jaegerOtlp = "http://" + otlp;
        } else {
            warnings.accept("the web page shows recent traces; to search them, put `jaeger` on the PATH"
                    + " (https://www.jaegertracing.io/download/)");
        }
    }

    /** Returns what Prometheus must scrape, by job. */
    private Map<String, List<String>> startCollector(Servers servers, int agents)
            throws IOException, InterruptedException {
        String otlp = Loopback.freeAddress();
        String metrics = Loopback.freeAddress();
        int ownPort = Loopback.freePort();
        if (programs.serve(servers.collector(otlp, metrics, ownPort, jaegerOtlp))) {
            collectorOtlp = "http://" + otlp;
            return Map.of("swarm", List.of(metrics), "collector", List.of("127.0.0.1:" + ownPort));
        }
        while (scrapedAgents.size() < agents) {
            scrapedAgents.add(Loopback.freeAddress());
        }
        return Map.of("murmur", scrapedAgents);
    }

    private synchronized void serveViewer(int port, String dataSource) throws IOException {
        if (bundle == null || closed) {
            return;
        }
        Path site = directory.resolve("site");
        ViewerBundle.copyFiles(bundle, site);
        ViewerBundle.copyFiles(files.dashboards(), site.resolve("dashboards"));
        List<String> dashboards = ViewerBundle.files(site.resolve("dashboards")).stream()
                .map(file -> site.relativize(file).toString())
                .toList();
        // Debian's build has only the classic pages, and none unless it is installed.
        String alerts = Stream.of("/alerts", "/classic/alerts")
                .map(dataSource::concat)
                .filter(page -> Loopback.get(page).isPresent())
                .findFirst()
                .orElse(dataSource + "/api/v1/alerts");
        ViewerDocument settings = new ViewerDocument(dataSource, alerts, VIEWER_STEP, jaeger, dashboards);
        Files.writeString(site.resolve("settings.json"), Json.text(settings));
        viewer = SimpleFileServer.createFileServer(
                new InetSocketAddress(Loopback.HOST, port), site, SimpleFileServer.OutputLevel.NONE);
        viewer.start();
    }

    /**
     * Returns the variables that make an agent export to these programs.
     *
     * @param given the user's; these can change what is exported, but not where to
     */
    public Map<String, String> variables(int agent, Map<String, String> given) {
        Map<String, String> variables = new HashMap<>(Map.of(
                ConfigReader.variable("telemetry.interval"),
                Servers.INTERVAL,
                ConfigReader.variable("telemetry.metrics"),
                "all",
                "OTEL_BSP_SCHEDULE_DELAY",
                "500"));
        variables.putAll(given);
        variables.keySet().removeIf(name -> name.matches("OTEL_.*(EXPORTER|CONFIG_FILE|SDK_DISABLED).*"));
        variables.remove(ConfigReader.variable("telemetry.configuration"));
        variables.remove(ConfigReader.variable("telemetry.endpoint"));
        variables.remove(ConfigReader.variable("telemetry.prometheus"));
        if (collectorOtlp != null) {
            variables.put(ConfigReader.variable("telemetry.endpoint"), collectorOtlp);
            return variables;
        }
        if (prometheus != null) {
            variables.put(ConfigReader.variable("telemetry.prometheus"), scrapedAgents.get(agent));
        }
        if (jaegerOtlp != null) {
            variables.putAll(Map.of(
                    "OTEL_EXPORTER_OTLP_ENDPOINT", jaegerOtlp,
                    "OTEL_METRICS_EXPORTER", "none",
                    "OTEL_LOGS_EXPORTER", "none"));
        }
        return variables;
    }

    /**
     * Blocks until there is something to see.
     *
     * @param agents the ids of all agents, in hexadecimal
     */
    public AddressesDocument awaitData(TracedWrite write, List<String> agents)
            throws IOException, InterruptedException {
        String otlp = collectorOtlp == null ? jaegerOtlp : collectorOtlp;
        String trace = write.page();
        if (jaeger != null && otlp != null) {
            exportRoot(write, otlp);
            String id = write.trace();
            poll(jaeger + "/api/traces/" + id, spans -> agents.stream().allMatch(spans::contains), TRACE_POLLS_MAX);
            trace = jaeger + "/trace/" + id;
        }
        if (prometheus != null) {
            poll(prometheus + "/api/v1/label/__name__/values", names -> names.contains("\"murmur_"), Integer.MAX_VALUE);
        }
        return new AddressesDocument(dashboard(), trace, prometheus, otlp);
    }

    private synchronized @Nullable String dashboard() {
        return viewer == null ? null : "http://127.0.0.1:" + viewer.getAddress().getPort() + "/";
    }

    /** Exports the span of the application that made the write. */
    private static void exportRoot(TracedWrite write, String otlp) throws IOException {
        Loopback.postJson(otlp + "/v1/traces", """
                {"resourceSpans": [{
                  "resource": {"attributes": [{"key": "%s", "value": {"stringValue": "murmur dev"}}]},
                  "scopeSpans": [{"spans": [{"traceId": "%s", "spanId": "%s", "name": "example write", "kind": 3,
                    "startTimeUnixNano": "%s", "endTimeUnixNano": "%s"}]}]}]}
                """.formatted(
                        MurmurAttributes.SERVICE_NAME.getKey(),
                        write.trace(),
                        write.span(),
                        nanos(write.start()),
                        nanos(write.end())));
    }

    private static long nanos(Instant time) {
        return ChronoUnit.NANOS.between(Instant.EPOCH, time);
    }

    private static void poll(String url, Predicate<String> done, int attempts) throws InterruptedException {
        for (int i = 0; i < attempts && Loopback.get(url).filter(done).isEmpty(); i++) {
            Thread.sleep(POLL_INTERVAL);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        programs.close();
        if (viewer != null) {
            viewer.stop(0);
        }
    }
}
