package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.config.TelemetryConfig;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.PlainHttp;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests an agent's own Prometheus endpoint. */
class OwnEndpointIT {
    private static final Pattern NAME = Pattern.compile("# TYPE (\\S+) \\S+");
    private static final Path REFERENCE = Path.of("../../docs/reference/telemetry.md");

    @Test
    void metricsHaveTheDocumentedNamesAndTroublesStartAtZero() throws Exception {
        int port = Ports.free();
        URI metrics = URI.create("http://127.0.0.1:" + port + "/metrics");
        try (OtlpReceiver receiver = new OtlpReceiver();
                ObservedSwarm swarm = new ObservedSwarm()) {
            // a trailing slash is common
            TelemetryConfig both =
                    ObservedSwarm.settings(receiver.endpoint() + "/", "100ms", "127.0.0.1:" + port, "", 1);
            Sidecar agent = swarm.join(both);
            ObservedSwarm.put(agent, "a", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01");
            receiver.await("a span", () -> !receiver.spans().isEmpty());
            String scraped = PlainHttp.get(metrics, "text/plain");
            assertEquals("0.0", store(scraped), scraped);
            String reference = Files.readString(REFERENCE);
            List<String> unknown = NAME.matcher(scraped)
                    .results()
                    .map(result -> result.group(1))
                    .filter(name -> !name.equals("target_info") && !reference.contains("`" + name + "`"))
                    .toList();
            assertEquals(List.of(), unknown, "metrics missing from the reference");

            agent.node().troubles().raise(Trouble.STORE, "the disk is full");
            scraped = PlainHttp.get(metrics, "text/plain");
            assertEquals("1.0", store(scraped), scraped);
        }
    }

    @Test
    void anEphemeralAgentHasSeriesOnlyOnRequest() throws Exception {
        for (boolean wanted : List.of(false, true)) {
            String address = "127.0.0.1:" + Ports.free();
            try (TestSwarm swarm = new TestSwarm()) {
                swarm.start("{ephemeral: true, telemetry: {prometheus: '" + address + "', ephemeralMetrics: " + wanted
                        + "}}");
                String scraped = PlainHttp.get(URI.create("http://" + address + "/metrics"), "text/plain");
                assertEquals(wanted, !scraped.isBlank(), scraped);
            }
        }
    }

    private static String store(String scraped) {
        return scraped.lines()
                .filter(line -> line.startsWith("murmur_agent_troubles{") && line.contains("\"store\""))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .findFirst()
                .orElse("absent");
    }
}
