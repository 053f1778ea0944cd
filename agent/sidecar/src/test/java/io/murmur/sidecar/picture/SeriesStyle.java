package io.murmur.sidecar.picture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.regex.Pattern;

/** How the values of one series are shown: a panel's field configuration with the overrides for this series. */
record Look(JsonNode config, String kind) {
    private static final String BASE = "green";

    /** Of a column or series by its name; the query is the id of the one that it came from. */
    static Look of(JsonNode panel, String name, String query) {
        ObjectNode config = panel.at("/fieldConfig/defaults").isObject()
                ? panel.at("/fieldConfig/defaults").deepCopy()
                : JsonNodeFactory.instance.objectNode();
        for (JsonNode override : panel.at("/fieldConfig/overrides")) {
            if (matches(override.path("matcher"), name, query)) {
                for (JsonNode property : override.path("properties")) {
                    String path = "/" + property.path("id").asText().replace('.', '/');
                    set(config, path, property.path("value"));
                }
            }
        }
        return new Look(config, panel.path("type").asText());
    }

    private static void set(ObjectNode config, String path, JsonNode value) {
        int end = path.lastIndexOf('/');
        ObjectNode parent = end == 0 ? config : config.withObject(path.substring(0, end));
        parent.set(path.substring(end + 1), value);
    }

    private static boolean matches(JsonNode matcher, String name, String query) {
        String wanted = matcher.path("options").asText();
        return switch (matcher.path("id").asText()) {
            case "byName" -> wanted.equals(name);
            case "byRegexp" ->
                Pattern.compile(wanted.replaceAll("^/|/$", "")).matcher(name).find();
            case "byFrameRefID" -> wanted.equals(query);
            default -> false;
        };
    }

    /** What the series is called, if not by its legend. */
    Optional<String> name() {
        return Optional.ofNullable(config.path("displayName").textValue()).filter(name -> !name.isEmpty());
    }

    /** A setting of this kind of panel. */
    JsonNode custom(String name) {
        return config.path("custom").path(name);
    }

    String text(double value) {
        if (Double.isNaN(value)) {
            return config.path("noValue").asText("No data");
        }
        return mapped(value, "text").orElseGet(() -> number(value));
    }

    /** The value as an axis shows it. */
    String number(double value) {
        return Unit.text(
                value, config.path("unit").asText(), config.path("decimals").asInt(-1));
    }

    /** The colour of a value, where values have one, and otherwise that of the series with this number. */
    String colour(double value, int series) {
        JsonNode colour = config.path("color");
        // Without a word in the dashboard, lines take the palette and everything else its thresholds.
        String mode = colour.path("mode").asText(kind.equals("timeseries") ? "palette-classic" : "thresholds");
        return mapped(value, "color").map(Palette::named).orElseGet(() -> switch (mode) {
            case "fixed", "shades" -> Palette.named(colour.path("fixedColor").asText());
            case "thresholds" -> Palette.named(threshold(value));
            default -> Palette.ofSeries(series);
        });
    }

    /** The lines between colours; where a dashboard has none, Grafana turns red at 80. */
    JsonNode thresholds() {
        return config.at("/thresholds/steps");
    }

    private String threshold(double value) {
        if (!thresholds().isArray()) {
            return value >= 80 ? "red" : BASE;
        }
        String colour = BASE;
        for (JsonNode step : thresholds()) {
            if (!step.path("value").isNumber() || value >= step.path("value").asDouble()) {
                colour = step.path("color").asText();
            }
        }
        return colour;
    }

    /** What a mapping of values says; `what` is `text` or `color`. */
    private Optional<String> mapped(double value, String what) {
        for (JsonNode mapping : config.path("mappings")) {
            JsonNode options = mapping.path("options");
            JsonNode result = switch (mapping.path("type").asText()) {
                case "value" -> options.path(Svg.number(value));
                case "range" -> within(value, options) ? options.path("result") : options.path("-");
                case "special" -> Double.isNaN(value) ? options.path("result") : options.path("-");
                default -> options.path("-");
            };
            if (result.path(what).isTextual()) {
                return Optional.of(result.path(what).asText());
            }
        }
        return Optional.empty();
    }

    private static boolean within(double value, JsonNode range) {
        return value >= range.path("from").asDouble(Double.NEGATIVE_INFINITY)
                && value <= range.path("to").asDouble(Double.POSITIVE_INFINITY);
    }
}
