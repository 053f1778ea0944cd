package io.murmur.sidecar.trust.pair;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Saves the fields, arrays and collections that a channel reaches, and writes them back in place. */
final class MemorySnapshot {
    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<Runnable> writes = new ArrayList<>();

    MemorySnapshot(SecureChannel channel) {
        save(channel);
    }

    void restore() {
        writes.forEach(Runnable::run);
    }

    private void save(@Nullable Object object) {
        if (object == null || object instanceof Wire.End || !visited.add(object)) {
            return;
        }
        Class<?> type = object.getClass();
        if (type.isArray()) {
            int length = Array.getLength(object);
            Object copy = Array.newInstance(type.componentType(), length);
            System.arraycopy(object, 0, copy, 0, length);
            writes.add(() -> System.arraycopy(copy, 0, object, 0, length));
        } else if (object instanceof Map<?, ?> map) {
            saveMap(map);
        } else if (object instanceof Collection<?> collection) {
            saveCollection(collection);
        } else if (type.getName().startsWith("io.murmur.sidecar.trust.") && !type.isHidden() && !type.isEnum()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    saveField(object, field);
                }
            }
        }
    }

    private <K, V> void saveMap(Map<K, V> map) {
        List<Map.Entry<K, V>> entries = new ArrayList<>();
        map.forEach((key, value) -> entries.add(Map.entry(key, value)));
        entries.forEach(entry -> save(entry.getValue()));
        if (isMutable(map)) {
            writes.add(map::clear);
            entries.forEach(entry -> writes.add(() -> map.put(entry.getKey(), entry.getValue())));
        }
    }

    private <E> void saveCollection(Collection<E> collection) {
        List<E> elements = List.copyOf(collection);
        elements.forEach(this::save);
        if (isMutable(collection)) {
            writes.add(collection::clear);
            writes.add(() -> collection.addAll(elements));
        }
    }

    private static boolean isMutable(Object container) {
        return !container.getClass().getName().contains("Immutable");
    }

    private void saveField(Object owner, Field field) {
        try {
            field.setAccessible(true);
            Object value = field.get(owner);
            save(value);
            if (!Modifier.isFinal(field.getModifiers())) {
                writes.add(() -> set(owner, field, value));
            }
        } catch (IllegalAccessException e) {
            throw new LinkageError(field.toString(), e);
        }
    }

    private static void set(Object owner, Field field, @Nullable Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new LinkageError(field.toString(), e);
        }
    }
}
