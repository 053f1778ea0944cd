package io.murmur.sidecar.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sidecar.feature.telemetry.Collector;
import io.murmur.sidecar.feature.telemetry.Prometheus;
import io.murmur.sidecar.testing.Program;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures how many agents one Collector can handle. The Collector and Prometheus are real, with the documented
 * configuration and rules. Synthetic agents replay a real agent's metrics. Appends the results to
 * {@code target/fleets.md}.
 *
 * <p>{@code -Dmurmur.fleet=2000,4000} sets the sizes, {@code -Dmurmur.interval=60} the export and scrape interval in
 * seconds, and {@code -Dmurmur.metrics=all} the metric set.
 */
@Tag("campaign")
class FleetIT {
    private static final Intervals INTERVALS = Intervals.ofProperty(15);

    @TempDir
    private Path directory = Path.of("");

    static IntStream sizes() {
        return Stream.of(System.getProperty("murmur.fleet", "1000").split(",", -1))
                .mapToInt(Integer::parseInt);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void scrapesFinishWithinTheIntervalAndNoExportIsRejected(int agents) throws Exception {
        try (Collector collector = new Collector(directory)) {
            Program collecting = collector.startAsGiven(
                    "exporters: {prometheus: {metric_expiration: " + INTERVALS.expiration() + "}}");
            ObjectNode configuration = INTERVALS.prometheus(directory);
            Prometheus.setTargets(configuration, "swarm", List.of(collector.metricsPort()));
            Prometheus.setTargets(configuration, "collector", List.of(collector.ownPort()));
            URI endpoint = URI.create(collector.endpoint());
            Payload payload = new Payload(endpoint.getAuthority(), ExportTemplate.capture(directory, metrics()));
            try (Prometheus prometheus = Prometheus.start(directory, configuration);
                    Fleet fleet = new Fleet(
                            new InetSocketAddress(endpoint.getHost(), endpoint.getPort()),
                            agents,
                            payload,
                            INTERVALS.interval())) {
                prometheus.program().endsWithin(INTERVALS.warmUp());
                fleet.drainOutcome();
                double collected = Usage.cpu(collecting);
                double scraped = Usage.cpu(prometheus.program());
                prometheus.program().endsWithin(INTERVALS.measured());
                Fleet.Outcome outcome = fleet.drainOutcome();
                double seconds = INTERVALS.measured().toSeconds();
                double slowest = value(prometheus, "max_over_time(scrape_duration_seconds{job=\"swarm\"}");
                double samples = value(prometheus, "min_over_time(scrape_samples_scraped{job=\"swarm\"}");
                Usage.append("| %,d | %d | %d s | %.1f s | %.2f | %.2f | %,d MiB | %,d MiB | %,d | %,d |"
                        .formatted(
                                agents,
                                payload.series(),
                                INTERVALS.interval().toSeconds(),
                                slowest,
                                (Usage.cpu(collecting) - collected) / seconds,
                                (Usage.cpu(prometheus.program()) - scraped) / seconds,
                                Usage.memory(collecting),
                                Usage.memory(prometheus.program()),
                                outcome.rejected(),
                                outcome.failed()));
                assertEquals(0, outcome.rejected() + outcome.failed(), outcome.toString());
                assertEquals((double) agents * payload.series(), samples, "series that Prometheus reads");
                assertTrue(slowest < INTERVALS.interval().toSeconds(), slowest + " s are longer than the interval");
            }
        }
    }

    private static Map<String, String> metrics() {
        String set = System.getProperty("murmur.metrics", "");
        return set.isEmpty() ? Map.of() : Map.of("telemetry.metrics", set);
    }

    private static double value(Prometheus prometheus, String expression) throws Exception {
        return prometheus.query(expression + "[" + INTERVALS.measured().toSeconds() + "s])").stream()
                .mapToDouble(Prometheus.Sample::value)
                .findFirst()
                .orElse(Double.NaN);
    }
}
