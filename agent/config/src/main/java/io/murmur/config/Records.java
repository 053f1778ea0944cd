package io.murmur.config;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/** Reflective access to record components and canonical constructors. */
final class Records {
    private Records() {}

    /** Returns whether a file or a {@code MURMUR_} variable can set a component. */
    static boolean isSetting(RecordComponent component) {
        return component.getType() != OtelVariables.class;
    }

    static Object get(RecordComponent component, Record record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component, e);
        }
    }

    /** Returns a copy in which {@code other} replaces the component of its type. */
    static <R extends Record> R with(R like, Object other) {
        Object[] values = Arrays.stream(like.getClass().getRecordComponents())
                .map(component -> component.getType() == other.getClass() ? other : get(component, like))
                .toArray();
        try {
            return with(like, values);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(e.getCause());
        }
    }

    /**
     * Constructs a record of the same type as {@code like}.
     *
     * @throws InvocationTargetException if the constructor rejects the values
     */
    static <R extends Record> R with(R like, Object[] values) throws InvocationTargetException {
        Class<?>[] types = Arrays.stream(like.getClass().getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            @SuppressWarnings("unchecked")
            Constructor<R> constructor = (Constructor<R>) like.getClass().getDeclaredConstructor(types);
            return constructor.newInstance(values);
        } catch (NoSuchMethodException | InstantiationException | IllegalAccessException e) {
            throw new IllegalStateException("cannot construct " + like.getClass(), e);
        }
    }
}
