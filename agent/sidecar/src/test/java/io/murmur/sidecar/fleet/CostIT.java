package io.murmur.sidecar.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.feature.telemetry.Collector;
import io.murmur.sidecar.testing.Program;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the CPU time that one agent costs the documented Collector. CPU time determines the Collector's capacity,
 * and is independent of other load on the machine. Appends the results to {@code target/fleets.md}.
 */
@Tag("campaign")
class CostIT {
    private static final int AGENTS = Integer.getInteger("murmur.fleet", 1_000);
    private static final Duration INTERVAL = Duration.ofSeconds(20);
    private static final int SCRAPES = 5;
    /** Longer than the test, so that no series expires before it is scraped. */
    private static final String KEEP = "exporters: {prometheus: {metric_expiration: 1h}}";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void acceptsEveryExportAndExposesEveryAgent() throws Exception {
        try (Collector collector = new Collector(directory)) {
            Program collecting = collector.startAsGiven(KEEP);
            URI endpoint = URI.create(collector.endpoint());
            Payload payload = new Payload(endpoint.getAuthority(), ExportTemplate.capture(directory, Map.of()));
            double before = Usage.cpu(collecting);
            long accepted = 0;
            try (Fleet fleet = new Fleet(
                    new InetSocketAddress(endpoint.getHost(), endpoint.getPort()), AGENTS, payload, INTERVAL)) {
                while (accepted < 2L * AGENTS) {
                    collecting.endsWithin(Duration.ofSeconds(1));
                    Fleet.Outcome outcome = fleet.drainOutcome();
                    accepted += outcome.accepted();
                    assertEquals(0, outcome.rejected(), outcome.toString());
                }
            }
            collecting.endsWithin(Duration.ofSeconds(3)); // let it flush its batches
            double afterExports = Usage.cpu(collecting);
            long scraped = 0;
            for (int i = 0; i < SCRAPES; i++) {
                scraped = scrape(URI.create("http://127.0.0.1:" + collector.metricsPort() + "/metrics"));
            }
            Usage.append("| %,d | %d | %.2f ms an export | %.2f s a scrape | %,d MiB |"
                    .formatted(
                            AGENTS,
                            payload.series(),
                            (afterExports - before) / accepted * 1e3,
                            (Usage.cpu(collecting) - afterExports) / SCRAPES,
                            Usage.memory(collecting)));
            assertEquals(AGENTS, scraped, "agents that Prometheus sees");
        }
    }

    /** Scrapes as Prometheus does, and returns the number of agents. */
    private static long scrape(URI metrics) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(metrics)
                .header("Accept", "application/openmetrics-text;version=1.0.0")
                .header("Accept-Encoding", "gzip")
                .build();
        try (HttpClient client = HttpClient.newHttpClient();
                InputStream body = new GZIPInputStream(
                        client.send(request, BodyHandlers.ofInputStream()).body())) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("target_info{"))
                    .count();
        }
    }
}
