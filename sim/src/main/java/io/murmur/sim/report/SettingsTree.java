package io.murmur.sim.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Rounds;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts settings records to JSON by reflection, so that new settings appear in results automatically. A record that
 * implements a sealed interface also gets a {@code kind} field.
 */
final class SettingsTree {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private SettingsTree() {}

    static JsonNode of(@Nullable Object setting) {
        return switch (setting) {
            case null -> NODES.nullNode();
            case Boolean flag -> NODES.booleanNode(flag);
            case Integer number -> NODES.numberNode(number);
            case Long number -> NODES.numberNode(number);
            case Double number -> NODES.numberNode(number);
            case Enum<?> word -> NODES.textNode(word.name().toLowerCase(Locale.ROOT));
            case List<?> list ->
                NODES.arrayNode().addAll(list.stream().map(SettingsTree::of).toList());
            case Map<?, ?> map -> {
                ObjectNode object = NODES.objectNode();
                map.forEach((name, value) -> object.set(String.valueOf(name), of(value)));
                yield object;
            }
            case Record record -> object(record);
            default -> NODES.textNode(setting.toString());
        };
    }

    private static ObjectNode object(Record record) {
        ObjectNode object = NODES.objectNode();
        Class<?> type = record.getClass();
        for (Class<?> family : type.getInterfaces()) {
            if (family.isSealed()) {
                object.put("kind", type.getSimpleName().toLowerCase(Locale.ROOT));
            }
        }
        for (RecordComponent component : type.getRecordComponents()) {
            Object value = value(component, record);
            if (value instanceof Rounds rounds && record instanceof Fault.Instant) { // as in a scenario's file
                object.put("at", rounds.from());
            } else if (value instanceof Rounds rounds) {
                object.setAll(object(rounds));
            } else {
                object.set(component.getName(), of(value));
            }
        }
        return object;
    }

    private static @Nullable Object value(RecordComponent component, Record record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the setting " + component, e);
        }
    }
}
