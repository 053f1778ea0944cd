package io.murmur.embedded.fleet;

import java.lang.reflect.Field;

/** Reaches private fields, because a release that is already built cannot be given an accessor. */
final class Fields {
    private Fields() {}

    static Object get(Object root, String... path) {
        Object value = root;
        for (String name : path) {
            try {
                value = field(value, name).get(value);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("cannot read the field " + name + " of " + value.getClass(), e);
            }
        }
        return value;
    }

    static void set(Object owner, String name, Object value) {
        try {
            field(owner, name).set(owner, value);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot write the field " + name + " of " + owner.getClass(), e);
        }
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
