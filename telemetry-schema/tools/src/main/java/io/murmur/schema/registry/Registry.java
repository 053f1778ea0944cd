package io.murmur.schema.registry;

import java.util.List;
import java.util.stream.Stream;

/** All definitions of a registry, in file order. */
public record Registry(
        String schemaUrl,
        List<Definition.Attribute> attributes,
        List<Definition.Metric> metrics,
        List<Definition.Span> spans,
        List<Definition.Event> events,
        List<Definition.Entity> entities,
        Imports imports) {

    /** Returns the definitions of both registries, with this one's schema URL and imports. */
    Registry with(Registry other) {
        return new Registry(
                schemaUrl,
                both(attributes, other.attributes),
                both(metrics, other.metrics),
                both(spans, other.spans),
                both(events, other.events),
                both(entities, other.entities),
                imports);
    }

    private static <T> List<T> both(List<T> one, List<T> other) {
        return Stream.of(one, other).flatMap(List::stream).toList();
    }

    /** Returns the metrics, spans and events. */
    public Stream<Definition.Signal> signals() {
        return Stream.of(metrics, spans, events).flatMap(List::stream);
    }

    /** Returns every reference to an attribute. */
    public Stream<Definition.Reference> references() {
        return Stream.concat(
                signals().flatMap(signal -> signal.references().stream()),
                entities.stream()
                        .flatMap(entity -> Stream.of(entity.identity(), entity.description())
                                .flatMap(List::stream)));
    }
}
