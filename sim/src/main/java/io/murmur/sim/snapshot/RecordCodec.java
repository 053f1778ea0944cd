package io.murmur.sim.snapshot;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/** Serialises a record by its components, and restores it through its canonical constructor. */
final class RecordCodec extends Serializer<Object> {
    private static final MethodType GETTER = MethodType.methodType(Object.class, Object.class);
    private static final MethodType FACTORY = MethodType.methodType(Object.class, Object[].class);

    private final MethodHandle[] getters;
    private final MethodHandle factory;

    RecordCodec(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        getters = new MethodHandle[components.length];
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        try {
            for (int i = 0; i < getters.length; i++) {
                Method accessor = components[i].getAccessor();
                accessor.setAccessible(true);
                getters[i] = lookup.unreflect(accessor).asType(GETTER);
            }
            Constructor<?> constructor = type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            factory = lookup.unreflectConstructor(constructor)
                    .asSpreader(Object[].class, getters.length)
                    .asType(FACTORY);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot access record " + type, e);
        }
    }

    @Override
    public void write(Kryo kryo, Output output, Object object) {
        for (MethodHandle getter : getters) {
            kryo.writeClassAndObject(output, component(getter, object));
        }
    }

    @SuppressWarnings("ThrowSpecificExceptions")
    private static Object component(MethodHandle getter, Object object) {
        try {
            return (Object) getter.invokeExact(object);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot read " + object.getClass(), e);
        }
    }

    @Override
    public Object read(Kryo kryo, Input input, Class<?> type) {
        Object[] values = new Object[getters.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = kryo.readClassAndObject(input);
        }
        try {
            return (Object) factory.invokeExact(values);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot instantiate " + type, e);
        }
    }
}
