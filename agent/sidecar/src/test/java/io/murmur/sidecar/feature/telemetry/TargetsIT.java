package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.api.http.ApiServer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Prometheus discovers all scrape targets of a swarm through one agent. */
@Tag("slow")
class TargetsIT {
    @TempDir
    private Path directory = Path.of("");

    private static Sidecar start(TestSwarm swarm, String name, int metrics) {
        return swarm.start("{agent: {name: %s}, services: {metrics: true}, telemetry: {prometheus: '127.0.0.1:%d'}}"
                .formatted(name, metrics));
    }

    @Test
    void prometheusScrapesWhatAnAgentLists() throws Exception {
        Program.onThePath("prometheus");
        List<Integer> ports = Ports.free(2);
        try (TestSwarm swarm = new TestSwarm()) {
            start(swarm, "ada", ports.getFirst());
            Sidecar ben = start(swarm, "ben", ports.getLast());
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
            try (Prometheus prometheus = Prometheus.start(directory, configuration)) {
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
