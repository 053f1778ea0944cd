package io.murmur.schema.check;

import io.murmur.schema.Attribute;
import io.murmur.schema.Entity;
import io.murmur.schema.Instrument;
import io.murmur.schema.Schema;
import io.murmur.schema.Signal;
import io.murmur.schema.Use;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks how much of a schema was exercised: each signal and entity, each of its attributes, and each value of its
 * closed enums. Imported signals are excluded, because libraries emit them. This is stricter than Weaver, which counts
 * an attribute as seen on any signal, and counts neither spans nor values.
 */
public final class Coverage {
    private final Declarations declarations;
    private final Set<String> declared = new LinkedHashSet<>();
    private final Set<String> seen = new LinkedHashSet<>();

    public Coverage(Schema schema) {
        declarations = new Declarations(schema);
        schema.signals()
                .filter(signal -> schema.owns(signal.name()))
                .forEach(signal -> declare(label(signal), signal.attributes()));
        schema.entities().stream()
                .filter(entity -> schema.owns(entity.type()))
                .forEach(entity -> declare(label(entity), entity.attributes()));
    }

    /** Returns the declarations that were never emitted, in registry order. */
    public List<String> missing() {
        return declared.stream().filter(item -> !seen.contains(item)).toList();
    }

    /** Returns the exercised declarations in registry order, in the form that {@link #join} accepts. */
    public List<String> exercised() {
        return declared.stream().filter(seen::contains).toList();
    }

    /** Returns the exercised fraction, 0 to 1. */
    public double share() {
        return declared.isEmpty() ? 1 : 1 - (double) missing().size() / declared.size();
    }

    /** Merges another coverage of this schema. Ignores undeclared names. */
    public void join(Collection<String> exercised) {
        exercised.stream().filter(declared::contains).forEach(seen::add);
    }

    /** Records the declarations that a sample exercises. */
    public void saw(Sample sample) {
        switch (sample) {
            case Sample.Metric emitted -> {
                Signal.Metric metric = declarations.metric(emitted.name());
                if (metric != null) {
                    emitted.points().stream()
                            .filter(point -> counted(metric, point))
                            .forEach(point -> saw(label(metric), point.attributes()));
                }
            }
            case Sample.Span emitted -> {
                Signal.Span span = declarations.span(emitted);
                if (span != null) {
                    saw(label(span), emitted.attributes());
                }
                emitted.events().forEach(this::saw);
            }
            case Sample.SpanEvent emitted -> event(emitted.name(), emitted.attributes());
            case Sample.Log emitted -> event(emitted.eventName(), emitted.attributes());
            case Sample.Resource emitted ->
                declarations.schema().entities().stream()
                        .filter(entity -> identifies(entity, emitted))
                        .forEach(entity -> saw(label(entity), emitted.attributes()));
            case Sample.Scope _, Sample.Attribute _, Sample.SpanLink _, Sample.Point _, Sample.Exemplar _ -> {
                // Covered as part of the enclosing signal, if at all.
            }
        }
    }

    /** Returns false for a counter at zero, which does not count as exercised. */
    private static boolean counted(Signal.Metric metric, Sample.Point point) {
        return metric.instrument() != Instrument.COUNTER
                || !(point instanceof Sample.NumberPoint number)
                || number.value() == null
                || number.value().doubleValue() != 0;
    }

    private void event(String name, List<Sample.Attribute> emitted) {
        Signal.Event event = declarations.event(name);
        if (event != null) {
            saw(label(event), emitted);
        }
    }

    private static boolean identifies(Entity entity, Sample.Resource resource) {
        return entity.identity().stream()
                .allMatch(use -> resource.attributes().stream()
                        .anyMatch(
                                emitted -> emitted.name().equals(use.attribute().name())));
    }

    private void saw(String label, List<Sample.Attribute> emitted) {
        see(label);
        for (Sample.Attribute attribute : emitted) {
            see(label + " " + attribute.name());
            see(label + " " + attribute.name() + "=" + attribute.value());
        }
    }

    private void see(String item) {
        if (declared.contains(item)) {
            seen.add(item);
        }
    }

    private void declare(String label, List<Use> uses) {
        declared.add(label);
        for (Use use : uses) {
            Attribute attribute = use.attribute();
            declared.add(label + " " + attribute.name());
            if (attribute.closed()) {
                attribute.values().forEach(value -> declared.add(label + " " + attribute.name() + "=" + value));
            }
        }
    }

    private static String label(Signal signal) {
        return switch (signal) {
            case Signal.Metric metric -> "metric " + metric.name();
            case Signal.Span span -> "span " + span.name();
            case Signal.Event event -> "event " + event.name();
        };
    }

    private static String label(Entity entity) {
        return "entity " + entity.type();
    }
}
