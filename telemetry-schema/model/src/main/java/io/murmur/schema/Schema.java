package io.murmur.schema;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All declarations of a registry.
 *
 * @param namespace the prefix of the names that it defines; all others are imported from OpenTelemetry
 * @param imported all imported attributes, referenced or not
 */
public record Schema(
        String url,
        String namespace,
        List<Signal.Metric> metrics,
        List<Signal.Span> spans,
        List<Signal.Event> events,
        List<Entity> entities,
        List<Attribute> imported) {

    /** Returns whether the registry defines a name rather than importing it. */
    public boolean owns(String name) {
        return name.startsWith(namespace);
    }

    public Stream<Signal> signals() {
        return Stream.of(metrics, spans, events).flatMap(List::stream);
    }

    /** Returns all attributes by name. */
    public Map<String, Attribute> attributes() {
        Map<String, Attribute> attributes = new LinkedHashMap<>();
        Stream.concat(
                        signals().flatMap(signal -> signal.attributes().stream()),
                        entities.stream().flatMap(entity -> entity.attributes().stream()))
                .map(Use::attribute)
                .forEach(attribute -> attributes.putIfAbsent(attribute.name(), attribute));
        imported.forEach(attribute -> attributes.putIfAbsent(attribute.name(), attribute));
        return attributes;
    }
}
