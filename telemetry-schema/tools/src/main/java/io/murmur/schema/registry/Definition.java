package io.murmur.schema.registry;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** One definition in a registry, with its references unresolved. */
public sealed interface Definition {
    /** The type of attributes that have members. */
    String ENUM = "enum";

    Place place();

    /** Returns the name, which is unique among definitions of a kind. */
    String name();

    String brief();

    /** Returns the OpenTelemetry stability level. */
    default String stability() {
        return RegistryReader.DEVELOPMENT;
    }

    /**
     * An attribute.
     *
     * @param type one of {@link RegistryReader#TYPES}, or {@link #ENUM}
     * @param examples example values, unless it is an enum
     */
    record Attribute(
            Place place,
            String name,
            String brief,
            String type,
            List<Member> members,
            List<String> examples,
            String stability)
            implements Definition {}

    /** A member of an enum attribute. */
    record Member(Place place, String id, String value, String brief) {}

    /**
     * A reference to an attribute.
     *
     * @param requirement required, conditionally_required, recommended or opt_in
     * @param condition null unless it is conditionally required
     */
    record Reference(
            Place place,
            String name,
            String requirement,
            @Nullable String condition) {}

    /** The definition of a metric, a span or an event. */
    sealed interface Signal extends Definition {
        List<Reference> references();

        /** Returns the associated entity types. */
        List<String> entities();
    }

    /**
     * A metric.
     *
     * @param valueType int or double
     * @param basic null if the metric is not in the basic set
     */
    record Metric(
            Place place,
            String name,
            String brief,
            String instrument,
            String unit,
            String valueType,
            @Nullable Basic basic,
            String stability,
            List<String> entities,
            List<Reference> references)
            implements Signal {}

    /**
     * How a metric is exported in the basic set.
     *
     * @param by the attributes to retain
     * @param only the values of those attributes to export; empty for all
     * @param bounds the bucket bounds of a histogram
     */
    record Basic(List<String> by, List<String> only, List<String> bounds) {}

    /**
     * A span.
     *
     * @param title its emitted name, with attribute placeholders in braces
     */
    record Span(
            Place place,
            String name,
            String brief,
            String kind,
            String title,
            String stability,
            List<String> entities,
            List<Reference> references)
            implements Signal {}

    /** An event. */
    record Event(Place place, String name, String brief, List<String> entities, List<Reference> references)
            implements Signal {}

    /** An entity that signals are associated with. */
    record Entity(
            Place place,
            String name,
            String brief,
            String stability,
            List<Reference> identity,
            List<Reference> description)
            implements Definition {}
}
