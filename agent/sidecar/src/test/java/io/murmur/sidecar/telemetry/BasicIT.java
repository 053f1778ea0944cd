package io.murmur.sidecar.telemetry;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.config.Config.Topology;
import io.murmur.config.ConfigDuration;
import io.murmur.config.TelemetryConfig;
import io.murmur.sidecar.testing.Program;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agents with the basic metrics tell everything that the alerts and the overview dashboard ask for. */
class BasicIT {
    private static final String OVERVIEW = "Murmur / Overview";
    /** Names of labels, which look like names of metrics. */
    private static final Pattern LABELS =
            Pattern.compile("\\b(by|on|group_left|group_right) *\\([^)]*\\)|\"murmur_\\w+\"|ALERTS\\{[^}]*}");

    private static final Pattern SERIES = Pattern.compile("(?<![:\\w])(murmur|jvm|otel)_\\w+(\\{[^}]*})?");
    /** Only told when a member died, a span was lost or a pattern is seen, or in a swarm with voters, passports or a ledger. */
    private static final Pattern MISHAP = Pattern.compile(
            "murmur_member_dead|error_type|murmur_(agent_voter|decision_|question_|passport_|ledger_|swarm_patterns)");

    @TempDir
    private Path folder = Path.of("");

    @Test
    void alertsAndTheOverviewFindEverySeriesTheyAskFor() throws Exception {
        try (Collector collector = new Collector(folder);
                Observed swarm = new Observed(Topology.HIERARCHICAL)) {
            Program run = collector.start();
            try (Prometheus prometheus = Prometheus.start(folder, collector.metricsPort())) {
                for (int i = 0; i < 2; i++) {
                    swarm.join(new TelemetryConfig(
                            collector.endpoint(), ConfigDuration.parse("500ms"), "", "", 1, 1, 1_000, 8));
                }
                run.await("both know both", swarm::complete);
                Set<String> asked = asked(prometheus);
                assertTrue(asked.size() > 30, asked.toString());
                prometheus.program().awaitNone("series of the basic set", () -> {
                    Set<String> missing = new TreeSet<>();
                    for (String series : asked) {
                        if (prometheus.query(series).isEmpty()) {
                            missing.add(series);
                        }
                    }
                    return missing;
                });
            }
        }
    }

    private static Set<String> asked(Prometheus prometheus) throws Exception {
        Set<String> queries = new TreeSet<>();
        Dashboards.panels().stream()
                .filter(panel -> panel.title().startsWith(OVERVIEW))
                .forEach(panel -> queries.addAll(panel.queries()));
        for (JsonNode group : prometheus.get("/api/v1/rules").get("groups")) {
            group.get("rules").forEach(rule -> queries.add(rule.get("query").asText()));
        }
        Set<String> series = new TreeSet<>();
        for (String query : queries) {
            SERIES.matcher(LABELS.matcher(query).replaceAll(""))
                    .results()
                    .map(found -> found.group())
                    .filter(found -> !MISHAP.matcher(found).find())
                    .forEach(series::add);
        }
        return series;
    }
}
