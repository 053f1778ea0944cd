package io.murmur.schema.check;

import io.opentelemetry.api.trace.SpanKind;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An emitted signal, or a part of one. The structure follows Weaver's samples, so that reports have the same format.
 */
public sealed interface Sample {

    /** Returns the name of this kind of sample in reports. */
    String kind();

    /** Returns the nested samples, in report order. */
    default List<? extends Sample> parts() {
        return List.of();
    }

    /**
     * An attribute.
     *
     * @param value a String, Long, Double, Boolean or a List of one of them; null if it has another type
     */
    record Attribute(String name, @Nullable Object value) implements Sample {
        @Override
        public String kind() {
            return "attribute";
        }

        /** Returns the registry's name for the value's type, or null if it cannot be inferred. */
        public @Nullable String type() {
            return switch (value) {
                case null -> null;
                case List<?> list -> list.isEmpty() ? null : elements(list);
                default -> scalar(value);
            };
        }

        private static @Nullable String elements(List<?> list) {
            String first = scalar(list.getFirst());
            boolean same = list.stream().allMatch(element -> first != null && first.equals(scalar(element)));
            return same ? first + "[]" : null;
        }

        private static @Nullable String scalar(Object value) {
            return switch (value) {
                case String _ -> "string";
                case Long _ -> "int";
                case Double _ -> "double";
                case Boolean _ -> "boolean";
                default -> null;
            };
        }
    }

    /** The resource that emitted the signals. */
    record Resource(List<Attribute> attributes) implements Sample {
        @Override
        public String kind() {
            return "resource";
        }

        @Override
        public List<Attribute> parts() {
            return attributes;
        }
    }

    /** The library that emitted the signals. */
    record Scope(String name, String version, String schemaUrl, List<Attribute> attributes, int droppedAttributes)
            implements Sample {
        @Override
        public String kind() {
            return "instrumentation_scope";
        }

        @Override
        public List<Attribute> parts() {
            return attributes;
        }
    }

    /** A span. */
    record Span(
            String name,
            SpanKind spanKind,
            @Nullable Status status,
            List<Attribute> attributes,
            List<SpanEvent> events,
            List<SpanLink> links)
            implements Sample {
        @Override
        public String kind() {
            return "span";
        }

        @Override
        public List<Sample> parts() {
            return Stream.of(attributes, events, links)
                    .<Sample>flatMap(List::stream)
                    .toList();
        }
    }

    /**
     * The status of a span.
     *
     * @param code unset, ok or error
     */
    record Status(String code, String message) {}

    /** An event on a span. */
    record SpanEvent(String name, List<Attribute> attributes) implements Sample {
        @Override
        public String kind() {
            return "span_event";
        }

        @Override
        public List<Attribute> parts() {
            return attributes;
        }
    }

    /** A link to another span. */
    record SpanLink(List<Attribute> attributes) implements Sample {
        @Override
        public String kind() {
            return "span_link";
        }

        @Override
        public List<Attribute> parts() {
            return attributes;
        }
    }

    /**
     * A metric.
     *
     * @param instrument the registry's name for the instrument, or another word if the data has no supported instrument
     */
    record Metric(String name, String instrument, String unit, List<Point> points) implements Sample {
        @Override
        public String kind() {
            return "metric";
        }

        @Override
        public List<Point> parts() {
            return points;
        }
    }

    /** A metric's data point for one set of attributes. */
    sealed interface Point extends Sample {
        List<Attribute> attributes();

        List<Exemplar> exemplars();

        @Override
        default String kind() {
            return "data_point";
        }

        @Override
        default List<Sample> parts() {
            return Stream.of(attributes(), exemplars())
                    .<Sample>flatMap(List::stream)
                    .toList();
        }
    }

    /**
     * A numeric data point.
     *
     * @param value a Long or a Double; null if absent
     */
    record NumberPoint(@Nullable Number value, int flags, List<Attribute> attributes, List<Exemplar> exemplars)
            implements Point {}

    /** A histogram with explicit bucket bounds. */
    record HistogramPoint(
            long count,
            @Nullable Double sum,
            @Nullable Double min,
            @Nullable Double max,
            List<Long> bucketCounts,
            List<Double> bounds,
            int flags,
            List<Attribute> attributes,
            List<Exemplar> exemplars)
            implements Point {}

    /** An exponential histogram. */
    record ExponentialPoint(
            long count,
            @Nullable Double sum,
            @Nullable Double min,
            @Nullable Double max,
            int scale,
            long zeroCount,
            double zeroThreshold,
            int flags,
            List<Attribute> attributes,
            List<Exemplar> exemplars)
            implements Point {}

    /**
     * One measurement that contributed to a data point.
     *
     * @param attributes those that were filtered out of the point
     */
    record Exemplar(
            @Nullable Number value, long timeUnixNanos, String traceId, String spanId, List<Attribute> attributes)
            implements Sample {
        @Override
        public String kind() {
            return "exemplar";
        }

        @Override
        public List<Attribute> parts() {
            return attributes;
        }
    }

    /**
     * A log record.
     *
     * @param eventName empty if the record is not an event
     */
    record Log(
            String eventName,
            int severityNumber,
            String severityText,
            @Nullable String body,
            String traceId,
            String spanId,
            List<Attribute> attributes)
            implements Sample {
        @Override
        public String kind() {
            return "log";
        }

        @Override
        public List<Attribute> parts() {
            return attributes;
        }
    }
}
