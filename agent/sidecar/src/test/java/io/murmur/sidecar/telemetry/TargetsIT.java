package io.murmur.sidecar.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.sidecar.http.ApiServer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.testing.Ports;
import io.murmur.sidecar.testing.Program;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Prometheus asks one agent of a swarm for all that there is to scrape. */
class TargetsIT {
    @TempDir
    private Path folder = Path.of("");

    private final Keyring keyring = Keyring.of("murmur", List.of(Keyring.generate(new SecureRandom())));

    private Sidecar start(String name, String seeds, int metrics) throws Exception {
        Config config = ConfigReader.read("test", """
                agent: {name: %s, bind: "127.0.0.1:0", join: [%s]}
                api: {bind: "127.0.0.1:0"}
                services: {metrics: true}
                telemetry: {prometheus: "127.0.0.1:%d"}
                """.formatted(name, seeds, metrics), Map.of());
        return Sidecar.start(config, keyring, "test", List.of());
    }

    @Test
    void prometheusScrapesWhatAnAgentLists() throws Exception {
        Program.onThePath("prometheus");
        List<Integer> ports = Ports.free(2);
        try (Sidecar ada = start("ada", "", ports.getFirst());
                Sidecar ben = start(
                        "ben",
                        "\"127.0.0.1:%d\"".formatted(ada.node().self().address().port()),
                        ports.getLast())) {
            ApiServer api = ben.api();
            assertNotNull(api);
            ObjectNode configuration = (ObjectNode)
                    new ObjectMapper().readTree("""
                    {"global": {"scrape_interval": "500ms", "scrape_timeout": "500ms"},
                     "scrape_configs": [{
                        "job_name": "murmur",
                        "http_sd_configs": [{"url": "http://127.0.0.1:%d/v1/targets", "refresh_interval": "1s"}],
                        "relabel_configs": [{"source_labels": ["__meta_murmur_agent"], "target_label": "agent"}]}]}
                    """.formatted(api.bound().getPort()));
            try (Prometheus prometheus = Prometheus.start(folder, configuration)) {
                prometheus
                        .program()
                        .await(
                                "both agents are scraped",
                                () -> prometheus.query("up == 1").size() == 2);
                assertEquals(
                        List.of("ada", "ben"),
                        prometheus.query("up").stream()
                                .map(sample -> sample.label("agent"))
                                .sorted()
                                .toList());
            }
        }
    }
}
