package io.murmur.sidecar.picture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.regex.Pattern;

/** The display settings of one series: a panel's field configuration with the matching overrides applied. */
record SeriesStyle(JsonNode config, String kind) {
    private static final String BASE = "green";

    /** Resolves the settings of a series or column from its name and the id of its query. */
    static SeriesStyle of(JsonNode panel, String name, String query) {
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
        return new SeriesStyle(config, panel.path("type").asText());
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

    /** Returns the display name, if one overrides the legend. */
    Optional<String> name() {
        return Optional.ofNullable(config.path("displayName").textValue()).filter(name -> !name.isEmpty());
    }

    /** Returns a setting that is specific to the panel type. */
    JsonNode custom(String name) {
        return config.path("custom").path(name);
    }

    String text(double value) {
        if (Double.isNaN(value)) {
            return config.path("noValue").asText("No data");
        }
        return mapped(value, "text").orElseGet(() -> number(value));
    }

    /** Formats a value for an axis. */
    String number(double value) {
        return Unit.text(
                value, config.path("unit").asText(), config.path("decimals").asInt(-1));
    }

    /** Returns the colour for a value, or the palette colour of the series if values are not coloured. */
    String colour(double value, int series) {
        JsonNode colour = config.path("color");
        // by default, time series use the palette and other panels use thresholds
        String mode = colour.path("mode").asText(kind.equals("timeseries") ? "palette-classic" : "thresholds");
        return mapped(value, "color").map(Palette::named).orElseGet(() -> switch (mode) {
            case "fixed", "shades" -> Palette.named(colour.path("fixedColor").asText());
            case "thresholds" -> Palette.named(threshold(value));
            default -> Palette.ofSeries(series);
        });
    }

    /** Returns the threshold steps. Without any, Grafana turns red at 80. */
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

    /** Applies the value mappings. {@code what} is {@code text} or {@code color}. */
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
