package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config.Topology;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.testing.Ports;
import io.murmur.schema.MurmurAttributes.GatherOutcome;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.MurmurSchema;
import io.murmur.schema.MurmurSpans;
import io.murmur.schema.Signal;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.ledger.LocalLedger;
import io.murmur.sidecar.feature.telemetry.OtlpReceiver.Mode;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.PlainHttp;
import io.murmur.telemetry.FeatureInstruments;
import io.murmur.telemetry.Telemetry;
import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.export.Components;
import io.murmur.telemetry.export.ExportSettings;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.metric.AgentSnapshot;
import io.murmur.telemetry.metric.FaultyGauge;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.metric.SwarmGauges;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.instrumentation.runtimetelemetry.RuntimeTelemetry;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Bounds the number of time series that an agent exports. */
@Tag("slow")
class SeriesIT {
    /** The limit of the full set without API requests, counting a histogram's buckets as one series. */
    private static final int SERIES_MAX = 500;
    /** The series that appear with dead members, lost groups, legacy agents, gathers and the two rare troubles. */
    private static final int OCCASIONAL =
            AgentSnapshot.DEAD_MAX + SwarmGauges.SERIES + GatherOutcome.values().length + 2;

    /** Headroom for the series that the SDK adds when exports fail. */
    private static final int OF_FAILURES = 20;

    @Test
    void theFullSetStaysWithinItsSeriesLimit() throws Exception {
        countSeries(false);
    }

    /** A campaign test because the SDK retries an export for seconds before it counts a failure. */
    @Test
    @Tag("campaign")
    void theFullSetStaysWithinItsSeriesLimitAfterExportFailures() throws Exception {
        countSeries(true);
    }

    private static void countSeries(boolean failing) throws Exception {
        InMemoryMetricReader reader = InMemoryMetricReader.create();
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            ExportSettings settings = new ExportSettings(receiver.endpoint(), Map.of(), Duration.ofMinutes(1));
            AgentResource agent = new AgentResource(7, "cup", "kitchen", "1");
            try (Pipeline pipeline =
                            Pipeline.of(settings.variables(), agent, List.of(reader), MetricSet.ALL, Components.PLAIN);
                    RuntimeTelemetry _ = RuntimeTelemetry.create(pipeline.openTelemetry())) {
                System.gc();
                exercise(pipeline);
                if (failing) {
                    receiver.setMode(Mode.REJECT);
                    exercise(pipeline);
                    receiver.stop();
                    exercise(pipeline);
                }
                Collection<MetricData> all = reader.collectAllMetrics();
                int others = all.stream()
                        .mapToInt(metric -> metric.getData().getPoints().size())
                        .sum();
                int worstCase =
                        Telemetry.seriesMax() + FeatureInstruments.SERIES + others + (failing ? 0 : OF_FAILURES);
                assertTrue(worstCase <= SERIES_MAX, worstCase + ", of which JVM and SDK " + others + ": " + names(all));
                assertEquals(
                        Set.of("jvm", "otel"),
                        Set.copyOf(names(all).stream()
                                .map(name -> name.substring(0, name.indexOf('.')))
                                .toList()),
                        "what is added to the agent's own");
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Topology.class)
    void theBasicSetIsSmallAndCompleteFromTheStart(Topology topology) throws Exception {
        String address = "127.0.0.1:" + Ports.free();
        URI shown = URI.create("http://" + address + "/metrics");
        try (OtlpReceiver receiver = new OtlpReceiver();
                ObservedSwarm swarm = new ObservedSwarm(topology)) {
            Sidecar agent = swarm.join(ObservedSwarm.settings(receiver.endpoint(), "100ms", address, "", 1));
            swarm.join(ObservedSwarm.exportingTo(receiver, 1));
            receiver.await("membership converges", swarm::isComplete);
            Set<String> before = ObservedSwarm.series(shown);
            for (String method : List.of("GET", "PUT", "GET", "DELETE", "GET")) {
                PlainHttp.send(
                        PlainHttp.request(agent, "/v1/entries/cup").method(method, BodyPublishers.ofString("tea")));
            }
            receiver.await("what the SDK counts", () -> receiver.hasMetric("otel.sdk.processor.span.processed"));

            Set<String> after = ObservedSwarm.series(shown);
            int worstCase = after.size() + OCCASIONAL;
            assertTrue(
                    worstCase <= documented("any agent"),
                    worstCase + " series in the worst case: " + String.join("\n", after));
            Set<String> late = new TreeSet<>(after);
            late.removeAll(before);
            late.removeIf(
                    series -> !series.startsWith("murmur_") || series.matches("murmur_(leader_term|member_dead).*"));
            late.removeIf(series -> series.matches("murmur_agent_troubles.*\"overload\".*")); // on a busy machine
            assertEquals(Set.of(), late);
        }
    }

    /** Returns the number in a row of the manual's table. */
    private static int documented(String part) throws IOException {
        Matcher row = Pattern.compile("\\| " + Pattern.quote(part) + "[^|]*\\| \\+?(\\d+) \\|")
                .matcher(Files.readString(Path.of("../../docs/operate/exporting.md")));
        assertTrue(row.find(), part);
        return Integer.parseInt(row.group(1));
    }

    private static long count(Set<String> series, String pattern) {
        return series.stream().filter(Pattern.compile(pattern).asPredicate()).count();
    }

    @Test
    void optionalFeaturesAddAtMostTheDocumentedSeries() throws Exception {
        assertEquals(documented("with services"), basicSeriesMax("murmur\\.(service|handler|dns|swarm\\.patterns).*"));
        assertEquals(
                documented("with [voters]"),
                basicSeriesMax("murmur\\.(question|decision|epoch|passport|agent\\.voter).*"));
        assertEquals(documented("with refusals"), Refusal.values().length + FaultyGauge.SERIES);
    }

    /** Counts the series of some basic metrics that the registry's enumerations allow. */
    private static int basicSeriesMax(String names) {
        int series = 0;
        for (Signal.Metric metric : MurmurSchema.SCHEMA.metrics()) {
            var basic = MurmurMetrics.BASIC.get(metric.name());
            if (basic != null && metric.name().matches(names)) {
                series += metric.attributes().stream()
                        .filter(use -> basic.by().contains(use.attribute().key().getKey()))
                        .mapToInt(use -> use.attribute().values().size())
                        .reduce(1, Math::multiplyExact);
            }
        }
        return series;
    }

    @Test
    void aLedgerAddsTheDocumentedSeriesAndNoneOfItsEntriesCountsAsAWrite(@TempDir Path folder) throws Exception {
        String address = "127.0.0.1:" + Ports.free();
        try (LocalLedger ledger = new LocalLedger(folder, "ada")) {
            ledger.start("ada", Map.of("telemetry.prometheus", address));
            ledger.awaitLeaders();
            for (int i = 0; i < 32; i++) { // a shard has all its series only after a write
                ledger.at("ada", "ledger put cup" + i + " tea").assertSuccess();
            }
            ledger.at("ada", "put cup tea --ttl=1h").assertSuccess();

            URI shown = URI.create("http://" + address + "/metrics");
            Set<String> series = ObservedSwarm.series(shown);
            assertEquals(documented("each replica"), count(series, "murmur_ledger_shard=\"0\""), series.toString());
            assertEquals(documented("with a [ledger]"), count(series, "^murmur_ledger_(?!.*murmur_ledger_shard)"));
            assertEquals(documented("each kind of error"), count(series, "^murmur_ledger_request_duration"));
            String text = PlainHttp.get(shown, "text/plain");
            assertTrue(text.matches("(?s).*\nmurmur_state_writes_total\\{(?!error)[^}]*} 1\\.0\n.*"), text);
        }
    }

    @Test
    void theFullSetHasTheDocumentedSeriesAndRoomForEveryRoute(@TempDir Path folder) throws Exception {
        String address = "127.0.0.1:" + Ports.free();
        try (OtlpReceiver receiver = new OtlpReceiver();
                LocalLedger ledger = new LocalLedger(folder, "ada")) {
            Sidecar agent = ledger.start(
                    "ada",
                    Map.of(
                            "swarm.topology", "hierarchical",
                            "telemetry.endpoint", receiver.endpoint(),
                            "telemetry.interval", "100ms",
                            "telemetry.prometheus", address,
                            "telemetry.metrics", "all"));
            ledger.awaitLeaders();
            receiver.await("the SDK's own", () -> receiver.hasMetric("otel.sdk.exporter.operation.duration"));
            assertTrue(7 * agent.routes().size() < Pipeline.SERIES_MAX);
            for (Route route : agent.routes()) { // the unknown parameter makes each fail without any effect
                String path = route.path().replaceAll("\\{[^}]*}", "x") + "?unknown=1";
                for (String method : List.of(route.method(), "OPTIONS")) {
                    PlainHttp.send(PlainHttp.request(agent, path).method(method, BodyPublishers.noBody()));
                }
            }

            Set<String> series = ObservedSwarm.series(URI.create("http://" + address + "/metrics"));
            long combinations = count(series, "^http_server_request_duration_seconds_count");
            assertTrue(combinations >= agent.routes().size(), combinations + " combinations");
            assertEquals(0, count(series, "otel_metric_overflow"));
            assertEquals(documented("each combination") * combinations, count(series, "^http_server"));
            long others = series.size() - count(series, "^http_server|murmur_ledger_shard");
            assertTrue(others <= documented("a lone agent"), others + " series");
        }
    }

    private static void exercise(Pipeline pipeline) {
        OpenTelemetry openTelemetry = pipeline.openTelemetry();
        Tracer tracer = openTelemetry.getTracer("test");
        for (int i = 0; i < 5_000; i++) { // overflows the queue
            MurmurSpans.throttleInternal(tracer).startSpan().end();
            openTelemetry.getLogsBridge().get("test").logRecordBuilder().emit();
        }
        pipeline.flush();
    }

    private static Set<String> names(Collection<MetricData> all) {
        Set<String> names = new TreeSet<>();
        all.forEach(metric -> names.add(metric.getName()));
        return names;
    }
}
