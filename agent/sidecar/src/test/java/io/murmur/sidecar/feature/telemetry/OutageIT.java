package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.TelemetryConfig;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.testing.PlainHttp;
import io.murmur.sidecar.testing.Program;
import io.murmur.telemetry.metric.MetricSet;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests agents against a real Collector that starts late, restarts or runs out of memory, and the losses they report
 * afterwards.
 */
@Tag("slow")
class OutageIT {
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String TRACEPARENT = "00-" + TRACE + "-00f067aa0ba902b7-01";
    /** Produces more spans than the SDK's queue can hold. */
    private static final int WRITES = 4_000;

    private static final String SHORT_OF_MEMORY =
            "processors: {memory_limiter: {check_interval: 10ms, limit_mib: 1, spike_limit_mib: 0}}";

    @TempDir
    private Path directory = Path.of("");

    private static void join(ObservedSwarm swarm, Collector collector, String prometheus) throws Exception {
        TelemetryConfig telemetry = ObservedSwarm.settings(collector.endpoint(), "500ms", prometheus, "", 1);
        swarm.join(ObservedSwarm.withMetrics(telemetry, MetricSet.ALL));
    }

    private static void write(ObservedSwarm swarm) {
        for (int i = 0; i < WRITES; i++) {
            byte[] key = ("key-" + i % 100).getBytes(StandardCharsets.UTF_8);
            Outcome outcome = swarm.agents()
                    .getFirst()
                    .node()
                    .put(key, new byte[40], Scope.SWARM)
                    .join();
            assertTrue(outcome instanceof Outcome.Written, outcome.toString());
        }
    }

    /** Waits until a Prometheus endpoint exposes a matching series. */
    private static void awaitShown(Program run, URI shown, String series) throws Exception {
        Pattern pattern = Pattern.compile(series);
        run.await(
                series,
                () -> pattern.matcher(PlainHttp.get(shown, "text/plain")).find());
    }

    /** Writes until a trace arrives, because new spans are dropped while the queue is still full. */
    private static void awaitTrace(Program run, ObservedSwarm swarm, OtlpReceiver receiver) throws Exception {
        run.await("a trace after all", () -> {
            assertEquals(200, ObservedSwarm.put(swarm.agents().getFirst(), "followed", TRACEPARENT));
            return receiver.spans().stream()
                    .anyMatch(received -> received.trace().equals(TRACE));
        });
    }

    @Test
    void aLateOrRestartedCollectorReceivesTheCumulativeCounts() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver();
                Collector collector = new Collector(directory);
                ObservedSwarm swarm = new ObservedSwarm()) {
            join(swarm, collector, "");
            write(swarm);
            Program late = collector.start(Collector.forwardTo(receiver.endpoint()));
            String dropped = "otel_sdk_processor_span_processed_total\\{.*error_type=\"queue_full\".*} ";
            awaitShown(late, collector.metricsUrl(), dropped + "[1-9]");
            awaitTrace(late, swarm, receiver);

            late.kill();
            write(swarm);
            Program back = collector.start();
            awaitShown(back, collector.metricsUrl(), "murmur_state_writes_total\\{.*} 8\\d{3}");
        }
    }

    @Test
    @Tag("campaign")
    void spansRejectedByTheMemoryLimiterAreCounted() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver();
                Collector collector = new Collector(directory);
                ObservedSwarm swarm = new ObservedSwarm()) {
            Program starved = collector.start(SHORT_OF_MEMORY);
            starved.await("it is short of memory", () -> starved.log().contains("Refusing data"));
            String address = "127.0.0.1:" + Ports.free();
            join(swarm, collector, address);
            write(swarm);
            String rejected = "otel_sdk_exporter_span_exported_total\\{.*error_type=\"503\".*} [1-9]";
            awaitShown(starved, URI.create("http://" + address + "/metrics"), rejected);
            starved.stop();

            Program healthy = collector.start(Collector.forwardTo(receiver.endpoint()));
            awaitShown(healthy, collector.metricsUrl(), rejected);
            awaitTrace(healthy, swarm, receiver);
        }
    }
}
