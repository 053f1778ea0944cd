package io.murmur.sidecar.picture;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The default values of a dashboard's variables, with "All" selected where it is offered. */
final class Variables {
    private static final Pattern NAMED = Pattern.compile("\\$\\{(\\w+)(?::\\w+)?}|\\$(\\w+)|\\[\\[(\\w+)]]");

    private final Map<String, String> values = new LinkedHashMap<>();
    private final List<String> labels = new ArrayList<>();

    Variables(JsonNode dashboard, Span span) {
        for (JsonNode variable : dashboard.at("/templating/list")) {
            String name = variable.path("name").asText();
            values.put(name, value(variable));
            if (!variable.path("type").asText().equals("datasource")
                    && variable.path("hide").asInt() == 0) {
                labels.add(variable.path("label").asText(name) + ": " + shown(variable));
            }
        }
        values.put("__interval", span.step() + "s");
        values.put("__rate_interval", span.rate() + "s");
        values.put("__range", (span.to() - span.from()) + "s");
        values.put("__range_s", Long.toString(span.to() - span.from()));
    }

    private static String value(JsonNode variable) {
        if (variable.path("includeAll").asBoolean()) {
            return variable.path("allValue").asText(".*");
        }
        JsonNode current = variable.at("/current/value");
        String first = current.isArray() ? current.path(0).asText() : current.asText();
        return first.isEmpty() ? variable.path("query").asText() : first;
    }

    private static String shown(JsonNode variable) {
        return variable.path("includeAll").asBoolean() ? "All" : value(variable);
    }

    /** Returns the labels that Grafana shows above the panels. */
    List<String> labels() {
        return labels;
    }

    /** Substitutes the variables in a text. An undeclared one is left as it is, for Prometheus to reject. */
    String in(String text) {
        return NAMED.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value(found)));
    }

    private String value(MatchResult found) {
        for (int group = 1; group <= found.groupCount(); group++) {
            if (found.group(group) != null) {
                return values.getOrDefault(found.group(group), found.group());
            }
        }
        return found.group();
    }
}
