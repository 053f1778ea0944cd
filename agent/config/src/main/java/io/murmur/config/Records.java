package io.murmur.config;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Reflective access to record components and canonical constructors. */
public final class Records {
    /** The JDK returns new accessors each time, and generates a method handle for each that is called. */
    private static final Map<Class<?>, List<RecordComponent>> COMPONENTS = new ConcurrentHashMap<>();

    private Records() {}

    public static List<RecordComponent> components(Class<?> type) {
        List<RecordComponent> components = COMPONENTS.get(type);
        if (components == null) {
            components = List.of(type.getRecordComponents());
            for (RecordComponent component : components) {
                component.getAccessor().setAccessible(true);
            }
            COMPONENTS.put(type, components);
        }
        return components;
    }

    /** Returns whether a file or a {@code MURMUR_} variable can set a component. */
    static boolean isSetting(RecordComponent component) {
        return component.getType() != OtelVariables.class;
    }

    public static Object get(RecordComponent component, Record record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component, e);
        }
    }

    /** Returns a copy in which {@code other} replaces the component of its type. */
    static <R extends Record> R with(R like, Object other) {
        Map<String, Object> changes = new HashMap<>();
        for (RecordComponent component : components(like.getClass())) {
            if (component.getType() == other.getClass()) {
                changes.put(component.getName(), other);
            }
        }
        return copy(like, changes);
    }

    /**
     * Returns a copy with other values for the named components. The constructor validates them together.
     *
     * @throws IllegalArgumentException if it rejects them
     */
    static <R extends Record> R copy(R like, Map<String, ?> changes) {
        List<RecordComponent> components = components(like.getClass());
        Map<String, Object> unused = new HashMap<>(changes);
        Object[] values = new Object[components.size()];
        for (int i = 0; i < values.length; i++) {
            Object changed = unused.remove(components.get(i).getName());
            values[i] = changed == null ? get(components.get(i), like) : changed;
        }
        if (!unused.isEmpty()) {
            throw new IllegalStateException(like.getClass() + " has no components " + unused.keySet());
        }
        try {
            return with(like, values);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        }
    }

    /** Constructs a record of the same type as {@code like}. */
    @SuppressWarnings("unchecked")
    static <R extends Record> R with(R like, Object[] values) throws InvocationTargetException {
        return construct((Class<R>) like.getClass(), values);
    }

    /**
     * Calls the canonical constructor.
     *
     * @throws InvocationTargetException if it rejects the values
     */
    public static <R> R construct(Class<R> type, Object[] values) throws InvocationTargetException {
        Class<?>[] types =
                components(type).stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            Constructor<R> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (NoSuchMethodException | InstantiationException | IllegalAccessException e) {
            throw new IllegalStateException("cannot construct " + type, e);
        }
    }
}
