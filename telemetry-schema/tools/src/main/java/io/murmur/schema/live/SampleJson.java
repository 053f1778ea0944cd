package io.murmur.schema.live;

import io.murmur.schema.check.Finding;
import io.murmur.schema.check.Level;
import io.murmur.schema.check.Sample;
import io.murmur.schema.check.SampleVerdict;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts samples and their findings to the JSON of Weaver's report. */
final class SampleJson {
    private SampleJson() {}

    /** Returns a sample's fields, wrapped in an object keyed by its kind. */
    static Map<String, Object> of(SampleVerdict verdict) {
        return Map.of(verdict.sample().kind(), fields(verdict));
    }

    private static Map<String, @Nullable Object> fields(SampleVerdict verdict) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        switch (verdict.sample()) {
            case Sample.Attribute sample -> {
                fields.put("name", sample.name());
                fields.put("value", sample.value());
                fields.put("type", sample.type());
            }
            case Sample.Resource _ -> put("attributes", Sample.Attribute.class, verdict, fields);
            case Sample.Scope sample -> scope(sample, verdict, fields);
            case Sample.Span sample -> span(sample, verdict, fields);
            case Sample.SpanEvent sample -> {
                fields.put("name", sample.name());
                put("attributes", Sample.Attribute.class, verdict, fields);
            }
            case Sample.SpanLink _ -> put("attributes", Sample.Attribute.class, verdict, fields);
            case Sample.Metric sample -> {
                fields.put("name", sample.name());
                fields.put("instrument", sample.instrument());
                fields.put("unit", sample.unit());
                put("data_points", Sample.Point.class, verdict, fields);
            }
            case Sample.Point sample -> point(sample, verdict, fields);
            case Sample.Exemplar sample -> exemplar(sample, verdict, fields);
            case Sample.Log sample -> log(sample, verdict, fields);
        }
        fields.put("live_check_result", result(verdict));
        return fields;
    }

    private static void put(
            String name, Class<? extends Sample> kind, SampleVerdict verdict, Map<String, @Nullable Object> fields) {
        fields.put(
                name,
                verdict.parts().stream()
                        .filter(part -> kind.isInstance(part.sample()))
                        .map(SampleJson::fields)
                        .toList());
    }

    private static void scope(Sample.Scope sample, SampleVerdict verdict, Map<String, @Nullable Object> fields) {
        fields.put("name", sample.name());
        fields.put("version", sample.version());
        fields.put("schema_url", sample.schemaUrl());
        put("attributes", Sample.Attribute.class, verdict, fields);
        fields.put("dropped_attributes_count", sample.droppedAttributes());
    }

    private static void span(Sample.Span sample, SampleVerdict verdict, Map<String, @Nullable Object> fields) {
        Sample.Status status = sample.status();
        fields.put("name", sample.name());
        fields.put("kind", sample.spanKind().name().toLowerCase(Locale.ROOT));
        fields.put("status", status == null ? null : Map.of("code", status.code(), "message", status.message()));
        put("attributes", Sample.Attribute.class, verdict, fields);
        put("span_events", Sample.SpanEvent.class, verdict, fields);
        put("span_links", Sample.SpanLink.class, verdict, fields);
    }

    private static void point(Sample.Point sample, SampleVerdict verdict, Map<String, @Nullable Object> fields) {
        put("attributes", Sample.Attribute.class, verdict, fields);
        switch (sample) {
            case Sample.NumberPoint point -> {
                fields.put("value", point.value());
                fields.put("flags", point.flags());
            }
            case Sample.HistogramPoint point -> {
                fields.put("count", point.count());
                fields.put("sum", point.sum());
                fields.put("bucket_counts", point.bucketCounts());
                fields.put("explicit_bounds", point.bounds());
                fields.put("min", point.min());
                fields.put("max", point.max());
                fields.put("flags", point.flags());
            }
            case Sample.ExponentialPoint point -> {
                fields.put("count", point.count());
                fields.put("sum", point.sum());
                fields.put("scale", point.scale());
                fields.put("zero_count", point.zeroCount());
                fields.put("zero_threshold", point.zeroThreshold());
                fields.put("min", point.min());
                fields.put("max", point.max());
                fields.put("flags", point.flags());
            }
        }
        put("exemplars", Sample.Exemplar.class, verdict, fields);
    }

    private static void exemplar(Sample.Exemplar sample, SampleVerdict verdict, Map<String, @Nullable Object> fields) {
        Instant time = Instant.ofEpochSecond(0, sample.timeUnixNanos());
        put("filtered_attributes", Sample.Attribute.class, verdict, fields);
        fields.put("value", sample.value());
        fields.put("timestamp", DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atOffset(ZoneOffset.UTC)));
        fields.put("span_id", sample.spanId());
        fields.put("trace_id", sample.traceId());
    }

    private static void log(Sample.Log sample, SampleVerdict verdict, Map<String, @Nullable Object> fields) {
        fields.put("event_name", sample.eventName());
        fields.put("severity_number", sample.severityNumber());
        fields.put("severity_text", sample.severityText());
        fields.put("body", sample.body());
        put("attributes", Sample.Attribute.class, verdict, fields);
        fields.put("trace_id", sample.traceId().isEmpty() ? null : sample.traceId());
        fields.put("span_id", sample.spanId().isEmpty() ? null : sample.spanId());
    }

    private static Map<String, @Nullable Object> result(SampleVerdict verdict) {
        Map<String, @Nullable Object> result = new LinkedHashMap<>();
        result.put(
                "all_advice",
                verdict.findings().stream().map(SampleJson::finding).toList());
        result.put("highest_advice_level", verdict.highest().map(Level::value).orElse(null));
        return result;
    }

    private static Map<String, @Nullable Object> finding(Finding finding) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("id", finding.id().value());
        fields.put("level", finding.level().value());
        fields.put("message", finding.message());
        fields.put("context", finding.context().isEmpty() ? null : new TreeMap<>(finding.context()));
        fields.put("signal_type", finding.signalType());
        fields.put("signal_name", finding.signalName());
        return fields;
    }
}
