package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.testing.Launched;
import io.murmur.sidecar.testing.PlainHttp;
import io.murmur.sidecar.testing.ProcessSwarm;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the log, health and metrics of an agent process whose OTLP receiver fails and recovers. */
@Tag("slow")
class ReceiverIT {
    private static final Duration SOON = Duration.ofSeconds(2);

    private final List<Integer> ports = Ports.free(3);
    private final String receiver = "http://127.0.0.1:" + ports.get(0);
    private final String api = "127.0.0.1:" + ports.get(1);
    private final String metrics = "127.0.0.1:" + ports.get(2);

    private Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>();
        settings.put("MURMUR_SECURITY_KEYS", Keyring.generate(new SecureRandom()));
        ProcessSwarm.set(settings, "api.bind", api);
        ProcessSwarm.set(settings, "telemetry.endpoint", receiver);
        ProcessSwarm.set(settings, "telemetry.interval", "500ms");
        ProcessSwarm.set(settings, "telemetry.prometheus", metrics);
        ProcessSwarm.set(settings, "telemetry.spanShare", "1");
        return settings;
    }

    @Test
    void logsTheOutageAndTheRecovery(@TempDir Path directory) throws Exception {
        failAndRecover(directory, false);
    }

    /** A campaign test because a repeated log line is suppressed for a minute. */
    @Test
    @Tag("campaign")
    void logsEachOutageOnceAndStopsPromptly(@TempDir Path directory) throws Exception {
        failAndRecover(directory, true);
    }

    private void failAndRecover(Path directory, boolean again) throws Exception {
        String down = "cannot export telemetry to " + receiver + "/v1/";
        String back = " recovered after ";
        try (Program ada = Launched.start(directory, "ada", settings(), "--bind", "127.0.0.1:0")) {
            ada.awaitOk(URI.create("http://" + api + "/v1/health/ready")); // exports start before the API
            ada.await("the outage", () -> ada.log().contains(down));
            assertTrue(ada.log().contains(": connection failed."), ada.log());
            JsonNode health = health();
            assertEquals("degraded", health.path("status").asText(), health.toString());
            assertTrue(health.path("ready").asBoolean(), "the agent works without it");
            assertTrue(health.toString().contains(down), health.toString());
            assertEquals("1.0", trouble());

            try (OtlpReceiver _ = new OtlpReceiver(ports.getFirst())) {
                ada.await("the recovery", () -> ada.log().contains(back));
                assertEquals("0.0", trouble());
                // on a busy machine, the agent may still report overload
                ada.await("good health", () -> health().path("status").asText().equals("ok"));
            }
            if (again) {
                ada.await("the second outage", () -> lines(ada, down) == 2);
            }
            assertEquals(1, lines(ada, back), ada.log());
            assertFalse(ada.log().contains("\tat "), ada.log());
            assertFalse(ada.log().contains("io.opentelemetry"), ada.log());

            long stopNanos = System.nanoTime();
            ada.stop();
            Duration took = Duration.ofNanos(System.nanoTime() - stopNanos);
            // An agent that is unaware of the outage waits for its final export. PipelineIT checks that this wait ends.
            assertTrue(!again || took.compareTo(SOON) < 0, "it took " + took);
        }
    }

    private static long lines(Program agent, String part) throws IOException {
        return agent.log().lines().filter(line -> line.contains(part)).count();
    }

    private JsonNode health() throws Exception {
        return PlainHttp.json(URI.create("http://" + api + "/v1/health"));
    }

    private String trouble() throws Exception {
        return PlainHttp.get(URI.create("http://" + metrics + "/metrics"), "text/plain")
                .lines()
                .filter(line -> line.startsWith("murmur_agent_troubles{") && line.contains("\"telemetry\""))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .findFirst()
                .orElse("absent");
    }
}
