package io.murmur.telemetry.rollup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.hierarchical.query.rollup.Figures;
import io.murmur.schema.Attribute;
import io.murmur.schema.MurmurSchema;
import io.murmur.schema.Signal;
import io.murmur.schema.Use;
import io.opentelemetry.api.common.AttributeType;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A series as agents name it to each other: the metric, its attributes, and for a histogram one of its parts.
 *
 * @param part empty unless the metric is a histogram
 */
record SeriesName(Signal.Metric metric, Attributes attributes, String part) {
    /** Decimal values travel as whole millionths. */
    static final double MILLIONTHS = 1e6;

    private static final char ATTRIBUTE = '\u001f';
    private static final char PART = '\u001d';

    /** The attributes that say whom a peak is about. */
    private static final String PEER = "murmur.peer.";

    private static final Map<String, Signal.Metric> METRICS = MurmurSchema.SCHEMA.metrics().stream()
            .collect(Collectors.toUnmodifiableMap(Signal.Metric::name, Function.identity()));

    /** Returns a metric of the registry, or null. */
    static Signal.@Nullable Metric find(String metric) {
        return METRICS.get(metric);
    }

    /** Returns the name, or null if it is too long to send. */
    @Nullable
    String text() {
        StringBuilder own = new StringBuilder(metric.name());
        StringBuilder subject = new StringBuilder();
        attributes.forEach((key, value) -> (key.getKey().startsWith(PEER) ? subject : own)
                .append(ATTRIBUTE)
                .append(key.getKey())
                .append('=')
                .append(value.toString().replaceAll("[\\u001d-\\u001f\\uFFFD]", "?")));
        if (!subject.isEmpty()) {
            own.append(Figures.SUBJECT).append(subject, 1, subject.length());
        }
        String text = part.isEmpty() ? own.toString() : own.toString() + PART + part;
        return text.getBytes(UTF_8).length > Figures.NAME_BYTES_MAX ? null : text;
    }

    /** Parses a name. Returns null unless the registry declares its metric and attributes. */
    static @Nullable SeriesName parse(String text) {
        int end = text.indexOf(PART);
        String[] fields = (end < 0 ? text : text.substring(0, end)).split("[" + ATTRIBUTE + Figures.SUBJECT + "]", -1);
        Signal.Metric metric = find(fields[0]);
        if (metric == null) {
            return null;
        }
        AttributesBuilder attributes = Attributes.builder();
        for (int i = 1; i < fields.length; i++) {
            String[] pair = fields[i].split("=", 2);
            Attribute declared = metric.attributes().stream()
                    .map(Use::attribute)
                    .filter(attribute -> attribute.name().equals(pair[0]))
                    .findAny()
                    .orElse(null);
            if (declared == null || pair.length < 2) {
                return null;
            } else if (declared.key().getType() != AttributeType.LONG) {
                attributes.put(pair[0], pair[1]);
            } else if (pair[1].matches("-?\\d{1,18}")) {
                attributes.put(pair[0], Long.parseLong(pair[1]));
            } else {
                return null;
            }
        }
        return new SeriesName(metric, attributes.build(), end < 0 ? "" : text.substring(end + 1));
    }
}
