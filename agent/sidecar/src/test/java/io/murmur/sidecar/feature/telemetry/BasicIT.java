package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.config.Config.Topology;
import io.murmur.sidecar.testing.Program;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The basic metric set has every series that the alerts and the overview dashboard query. */
@Tag("slow")
class BasicIT {
    private static final String OVERVIEW = "Murmur / Overview";
    /** Label names, which would otherwise be mistaken for metric names. */
    private static final Pattern LABELS =
            Pattern.compile("\\b(by|on|group_left|group_right) *\\([^)]*\\)|\"murmur_\\w+\"|ALERTS\\{[^}]*}");

    private static final Pattern SERIES = Pattern.compile("(?<![:\\w])(murmur|jvm|otel)_\\w+(\\{[^}]*})?");
    /**
     * Series that exist only after a death, a lost span or group, a gather or a pattern, during a rare trouble, or in a
     * swarm with voters, passports, legacy agents, services, handlers, a rollup or a ledger.
     */
    private static final Pattern CONDITIONAL = Pattern.compile(
            "murmur_member_(dead|faulty)|error_type|\"(quorum|census|keyring|tree|isolated|admission|enrolment|renewal|program|overload|buffers|discarded|horizon|waiting|incomplete|values|throttled)\"|murmur_(agent_voter|decision_|question_|passport_|ledger_"
                    + "|swarm_patterns|swarm_legacy|hierarchy_lost_groups|gathers|rollup_|handler_runs|service_instances)");

    @TempDir
    private Path directory = Path.of("");

    @Test
    void alertsAndTheOverviewFindEverySeriesTheyQuery() throws Exception {
        try (Collector collector = new Collector(directory);
                ObservedSwarm swarm = new ObservedSwarm(Topology.HIERARCHICAL)) {
            Program run = collector.start();
            try (Prometheus prometheus = Prometheus.start(directory, collector.metricsPort())) {
                for (int i = 0; i < 2; i++) {
                    swarm.join(ObservedSwarm.settings(collector.endpoint(), "500ms", "", "", 1));
                }
                run.await("membership converges", swarm::isComplete);
                Set<String> queried = queried(prometheus);
                assertTrue(queried.size() > 30, queried.toString());
                prometheus.program().awaitNone("series of the basic set", () -> {
                    Set<String> missing = new TreeSet<>();
                    for (String series : queried) {
                        if (prometheus.query(series).isEmpty()) {
                            missing.add(series);
                        }
                    }
                    return missing;
                });
            }
        }
    }

    private static Set<String> queried(Prometheus prometheus) throws Exception {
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
                    .filter(found -> !CONDITIONAL.matcher(found).find())
                    .forEach(series::add);
        }
        return series;
    }
}
