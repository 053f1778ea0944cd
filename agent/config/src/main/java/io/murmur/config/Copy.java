package io.murmur.config;

import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Copies a record with other values for some components. Each is named by a reference to its accessor, which the
 * compiler checks. It uses reflection that the native executable lacks, so it is for the simulator and for tests.
 */
public final class Copy<R> {
    /** Each method reference has a class of its own. */
    private static final Map<Class<?>, String> NAMES = new ConcurrentHashMap<>();

    private final R original;
    private final Map<String, Object> changes = new HashMap<>();

    /** A reference to an accessor. Only a serialisable one reveals the method's name. */
    @FunctionalInterface
    public interface Component<R, V> extends Function<R, V>, Serializable {}

    private Copy(R original) {
        this.original = original;
    }

    public static <R> Copy<R> of(R original) {
        return new Copy<>(original);
    }

    /** Returns a copy in which one component differs. */
    public static <R, V> R with(R original, Component<R, V> component, V value) {
        return of(original).set(component, value).build();
    }

    public <V> Copy<R> set(Component<R, V> component, V value) {
        changes.put(NAMES.computeIfAbsent(component.getClass(), _ -> name(component)), value);
        return this;
    }

    /** Calls the canonical constructor, which validates all changes together. */
    @SuppressWarnings("unchecked") // the copy has the class of the original
    public R build() {
        return (R) Records.copy((Record) original, changes);
    }

    private static String name(Component<?, ?> component) {
        try {
            Method describe = component.getClass().getDeclaredMethod("writeReplace");
            describe.setAccessible(true);
            return ((SerializedLambda) describe.invoke(component)).getImplMethodName();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("expected a reference to an accessor", e);
        }
    }
}
