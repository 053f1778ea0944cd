package io.murmur.sim.scenario;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.sim.format.Kind;
import io.murmur.sim.format.Property;
import io.murmur.sim.network.Latency;
import io.murmur.sim.network.Regions;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Writes a scenario as YAML that {@link ScenarioReader} reads back unchanged. Omits defaults. */
public final class ScenarioWriter {
    private static final ObjectMapper YAML = new ObjectMapper(YAMLFactory.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
            .build());

    /** The lists that usually have one item, which is then written alone. */
    private static final Set<String> UNBRACKETED = Set.of("at", "region");

    private ScenarioWriter() {}

    public static String text(Scenario scenario) {
        return text(tree(scenario));
    }

    static String text(ObjectNode tree) {
        try {
            return YAML.writeValueAsString(tree);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write a tree of scalars", e);
        }
    }

    static JsonNode toNode(Object value) {
        return value instanceof JsonNode node ? node : YAML.valueToTree(value);
    }

    static ObjectNode tree(Record record) {
        ObjectNode node = YAML.createObjectNode();
        Kind kind = record.getClass().getAnnotation(Kind.class);
        if (kind != null) {
            node.put(Kind.KEY, kind.name());
        }
        if (record instanceof Fault.Instant fault) {
            node.put("at", fault.from());
        } else if (record instanceof Fault fault) {
            node.put("from", fault.from()).put("to", fault.to());
        }
        for (Property property : Property.of(record.getClass())) {
            if (property.key().alwaysWritten() || !isImplied(record, property)) {
                JsonNode value = encode(property, property.get(record));
                if (!value.isObject() || !value.isEmpty()) {
                    node.set(property.name(), value);
                }
            }
        }
        return node;
    }

    /** Returns whether a file need not state a key. */
    private static boolean isImplied(Record owner, Property property) {
        Object value = property.get(owner);
        return switch (owner) {
            case Scenario scenario
            when value instanceof Bootstrap ->
                value.equals(Bootstrap.defaultFor(scenario.topology(), scenario.agents(), scenario.tuning()));
            case Scenario _ when value instanceof Network -> false; // only its keys have defaults
            case Network _ when value instanceof Latency -> value.equals(Network.LAN.latency());
            case Network network when value instanceof Regions -> value.equals(Regions.one(network.latency()));
            case Workload workload
            when workload.ending() == 0 && property.name().equals("ttlMillis") -> true;
            default ->
                value.equals(Property.of(owner.getClass()).stream()
                        .filter(earlier -> earlier.name().equals(property.key().follows()))
                        .findFirst()
                        .map(followed -> followed.get(owner))
                        .orElseGet(property::fallback));
        };
    }

    private static JsonNode encode(Property property, Object value) {
        return switch (value) {
            case Optional<?> present -> encode(property, present.orElseThrow());
            case List<?> one when one.size() == 1 && UNBRACKETED.contains(property.name()) -> toNode(one.getFirst());
            case List<?> items ->
                YAML.createArrayNode()
                        .addAll(items.stream()
                                .map(item -> encode(property, item))
                                .toList());
            case Shape shape -> toNode(shape.toString());
            case Regions regions -> tree(RegionLayout.of(regions));
            case Record record -> tree(record);
            default -> toNode(property.encode(value));
        };
    }
}
