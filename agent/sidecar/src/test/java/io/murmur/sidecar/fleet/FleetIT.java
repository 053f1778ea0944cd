package io.murmur.sidecar.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sidecar.telemetry.Collector;
import io.murmur.sidecar.telemetry.Prometheus;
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
 * How many agents one Collector carries. The Collector and Prometheus are real and set up as documented, with the rules; the
 * agents are synthetic and tell what a real one told. What was measured is added to {@code target/fleets.md}.
 *
 * <p>{@code -Dmurmur.fleet=2000,4000} names other sizes, {@code -Dmurmur.interval=60} other seconds between two exports and
 * two scrapes, {@code -Dmurmur.metrics=all} another set of metrics.
 */
@Tag("campaign")
class FleetIT {
    private static final Pace PACE = Pace.ofProperty(15);

    @TempDir
    private Path folder = Path.of("");

    static IntStream sizes() {
        return Stream.of(System.getProperty("murmur.fleet", "1000").split(",", -1))
                .mapToInt(Integer::parseInt);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void prometheusReadsAllWithinItsIntervalAndNothingIsRefused(int agents) throws Exception {
        try (Collector collector = new Collector(folder)) {
            Program collecting =
                    collector.startAsGiven("exporters: {prometheus: {metric_expiration: " + PACE.expiration() + "}}");
            ObjectNode users = PACE.prometheus(folder);
            Prometheus.aim(users, "swarm", List.of(collector.metricsPort()));
            Prometheus.aim(users, "collector", List.of(collector.ownPort()));
            URI endpoint = URI.create(collector.endpoint());
            Payload payload = new Payload(endpoint.getAuthority(), Portrait.take(folder, metrics()));
            try (Prometheus prometheus = Prometheus.start(folder, users);
                    Fleet fleet = new Fleet(
                            new InetSocketAddress(endpoint.getHost(), endpoint.getPort()),
                            agents,
                            payload,
                            PACE.interval())) {
                prometheus.program().endsWithin(PACE.warmUp());
                fleet.look();
                double collected = Usage.cpu(collecting);
                double scraped = Usage.cpu(prometheus.program());
                prometheus.program().endsWithin(PACE.measured());
                Fleet.Outcome outcome = fleet.look();
                double seconds = PACE.measured().toSeconds();
                double slowest = value(prometheus, "max_over_time(scrape_duration_seconds{job=\"swarm\"}");
                double samples = value(prometheus, "min_over_time(scrape_samples_scraped{job=\"swarm\"}");
                Usage.note("| %,d | %d | %d s | %.1f s | %.2f | %.2f | %,d MiB | %,d MiB | %,d | %,d |"
                        .formatted(
                                agents,
                                payload.series(),
                                PACE.interval().toSeconds(),
                                slowest,
                                (Usage.cpu(collecting) - collected) / seconds,
                                (Usage.cpu(prometheus.program()) - scraped) / seconds,
                                Usage.memory(collecting),
                                Usage.memory(prometheus.program()),
                                outcome.refused(),
                                outcome.failed()));
                assertEquals(0, outcome.refused() + outcome.failed(), outcome.toString());
                assertEquals((double) agents * payload.series(), samples, "series that Prometheus reads");
                assertTrue(slowest < PACE.interval().toSeconds(), slowest + " s are longer than the interval");
            }
        }
    }

    private static Map<String, String> metrics() {
        String set = System.getProperty("murmur.metrics", "");
        return set.isEmpty() ? Map.of() : Map.of("telemetry.metrics", set);
    }

    private static double value(Prometheus prometheus, String expression) throws Exception {
        return prometheus.query(expression + "[" + PACE.measured().toSeconds() + "s])").stream()
                .mapToDouble(Prometheus.Sample::value)
                .findFirst()
                .orElse(Double.NaN);
    }
}
