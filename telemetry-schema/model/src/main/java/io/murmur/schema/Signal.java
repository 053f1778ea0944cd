package io.murmur.schema;

import io.opentelemetry.api.trace.SpanKind;
import java.util.List;

/** A declared signal. */
public sealed interface Signal {
    /** Returns the name, which is unique among signals of the same kind. */
    String name();

    Stability stability();

    /** Returns the associated entity types. An emitted signal belongs to one of them. */
    List<String> entities();

    List<Use> attributes();

    /**
     * A metric.
     *
     * @param floating whether its values are doubles rather than longs
     * @param unit in UCUM
     */
    record Metric(
            String name,
            Instrument instrument,
            boolean floating,
            String unit,
            String brief,
            Stability stability,
            List<String> entities,
            List<Use> attributes)
            implements Signal {}

    /**
     * A span.
     *
     * @param name its type in the registry, which is not emitted
     * @param title its emitted name, with attribute placeholders in braces
     */
    record Span(
            String name,
            SpanKind kind,
            String title,
            String brief,
            Stability stability,
            List<String> entities,
            List<Use> attributes)
            implements Signal {}

    /** An event: a log record with a name. */
    record Event(String name, String brief, Stability stability, List<String> entities, List<Use> attributes)
            implements Signal {}
}
