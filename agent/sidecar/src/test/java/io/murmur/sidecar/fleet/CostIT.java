package io.murmur.sidecar.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.telemetry.Collector;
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
 * What one agent costs the documented Collector, in CPU time: that says how many it can carry, and does not depend on what
 * else the machine does. What was measured is added to {@code target/fleets.md}.
 */
@Tag("campaign")
class CostIT {
    private static final int AGENTS = Integer.getInteger("murmur.fleet", 1_000);
    private static final Duration INTERVAL = Duration.ofSeconds(20);
    private static final int SCRAPES = 5;
    /** Longer than it takes: what was told once must stay to be seen. */
    private static final String KEEP = "exporters: {prometheus: {metric_expiration: 1h}}";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void exportsAreTakenAndScrapesShowThemAll() throws Exception {
        try (Collector collector = new Collector(folder)) {
            Program collecting = collector.startAsGiven(KEEP);
            URI endpoint = URI.create(collector.endpoint());
            Payload payload = new Payload(endpoint.getAuthority(), Portrait.take(folder, Map.of()));
            double before = Usage.cpu(collecting);
            long taken = 0;
            try (Fleet fleet = new Fleet(
                    new InetSocketAddress(endpoint.getHost(), endpoint.getPort()), AGENTS, payload, INTERVAL)) {
                while (taken < 2L * AGENTS) {
                    collecting.endsWithin(Duration.ofSeconds(1));
                    Fleet.Outcome outcome = fleet.look();
                    taken += outcome.taken();
                    assertEquals(0, outcome.refused(), outcome.toString());
                }
            }
            collecting.endsWithin(Duration.ofSeconds(3)); // its batches
            double told = Usage.cpu(collecting);
            long shown = 0;
            for (int i = 0; i < SCRAPES; i++) {
                shown = scrape(URI.create("http://127.0.0.1:" + collector.metricsPort() + "/metrics"));
            }
            Usage.note("| %,d | %d | %.2f ms an export | %.2f s a scrape | %,d MiB |"
                    .formatted(
                            AGENTS,
                            payload.series(),
                            (told - before) / taken * 1e3,
                            (Usage.cpu(collecting) - told) / SCRAPES,
                            Usage.memory(collecting)));
            assertEquals(AGENTS, shown, "agents that Prometheus sees");
        }
    }

    /** Reads all as Prometheus does, and returns how many agents there are. */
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
