package io.murmur.sidecar.feature.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Extracts the Prometheus queries from the dashboards. */
public final class Dashboards {
    private static final Path DIRECTORY = Path.of("../../telemetry-schema/dashboards");
    private static final Pattern METRIC = Pattern.compile("[a-z][a-z0-9_]+(?=\\{)");
    private static final Pattern VARIABLE = Pattern.compile("label_values\\((.*), *(\\w+)\\)");

    /**
     * A panel, with Grafana's variables at their defaults.
     *
     * @param quiet whether it has its own text for an empty result
     */
    public record Panel(String title, boolean quiet, List<String> queries) {
        /** Returns the metrics that the panel queries. */
        public Set<String> metrics() {
            return queries.stream()
                    .flatMap(query -> METRIC.matcher(query).results().map(MatchResult::group))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private Dashboards() {}

    public static List<Panel> panels() throws IOException {
        List<Panel> panels = new ArrayList<>();
        for (JsonNode dashboard : all()) {
            for (JsonNode targets : dashboard.findParents("targets")) {
                panels.add(panel(dashboard.get("title").asText(), targets));
            }
        }
        return panels;
    }

    private static Panel panel(String dashboard, JsonNode panel) {
        List<String> queries = new ArrayList<>();
        panel.get("targets")
                .forEach(target -> queries.add(plain(target.get("expr").asText())));
        String title = dashboard + " / " + panel.get("title").asText();
        String nothing = panel.at("/fieldConfig/defaults/noValue").asText();
        return new Panel(title, !nothing.equals("No data"), queries);
    }

    /** Returns the Prometheus API paths that supply the values of the dashboards' variables. */
    static Set<String> choices() throws IOException {
        Set<String> paths = new TreeSet<>();
        for (JsonNode dashboard : all()) {
            for (JsonNode variable : dashboard.at("/templating/list")) {
                var query = VARIABLE.matcher(variable.at("/query/query").asText());
                if (query.matches()) {
                    paths.add("/api/v1/label/" + query.group(2) + "/values?match%5B%5D="
                            + Prometheus.encoded(plain(query.group(1))));
                }
            }
        }
        return paths;
    }

    private static String plain(String expression) {
        return expression
                .replace("$__rate_interval", "1m")
                .replace("$__range", "10m")
                .replaceAll("\\$[a-z]+", ".*");
    }

    private static List<JsonNode> all() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            List<JsonNode> dashboards = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                dashboards.add(new ObjectMapper().readTree(file.toFile()));
            }
            return dashboards;
        }
    }
}
