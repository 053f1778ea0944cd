package io.murmur.sim.scenario;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The keys of one mapping in a scenario file, and the record that stores their values.
 *
 * @param name the key under which the mapping is nested; for a fault or a latency, its {@code kind}
 * @param example a valid mapping; empty if every key has a default
 */
record KeyGroup<R>(String name, Class<R> type, String meaning, String example, List<Key<?>> keys) {
    /** The key that selects one of several groups. */
    static final String KIND = "kind";

    static <R> KeyGroup<R> of(String name, Class<R> type, String meaning, String example, Key<?>... keys) {
        return new KeyGroup<>(name, type, meaning, example, List.of(keys));
    }

    /**
     * Reads a mapping into a record, and rejects unknown keys.
     *
     * @param given the values of components that have no key
     * @throws IllegalArgumentException if the record rejects the values
     */
    R read(Section section, Map<String, Object> given) {
        Map<String, Object> values = new HashMap<>(given);
        keys.forEach(key -> values.put(key.component(), section.get(key)));
        R record = construct(values);
        section.end();
        return record;
    }

    ObjectNode write(Object record) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        keys.forEach(key -> key.write(record, node));
        return node;
    }

    static List<String> names(List<KeyGroup<?>> kinds) {
        return kinds.stream().map(KeyGroup::name).toList();
    }

    /** Reads a mapping with the group that its {@code kind} names. */
    static Object readVariant(List<KeyGroup<?>> kinds, String kind, Section section) {
        return kinds.get(names(kinds).indexOf(kind)).read(section, Map.of());
    }

    /** Writes a record with the group of its type, and stores the name of that group under {@link #KIND}. */
    static ObjectNode writeVariant(List<KeyGroup<?>> kinds, Object record) {
        KeyGroup<?> group = kinds.stream()
                .filter(kind -> kind.type.isInstance(record))
                .findFirst()
                .orElseThrow();
        return JsonNodeFactory.instance.objectNode().put(KIND, group.name).setAll(group.write(record));
    }

    private R construct(Map<String, Object> values) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Object[] arguments = Arrays.stream(components)
                .map(component -> Objects.requireNonNull(values.get(component.getName()), component::toString))
                .toArray();
        try {
            return type.getConstructor(types).newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            if (e instanceof InvocationTargetException && e.getCause() instanceof IllegalArgumentException invalid) {
                throw invalid;
            }
            throw new IllegalStateException("cannot construct " + type, e);
        }
    }
}
