package io.murmur.program.driver;

import io.murmur.program.Program;
import io.murmur.program.Settings;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Creates the instances of a program with its settings. Thread-safe. */
public final class ProgramFactory {
    private final Constructor<? extends Program> constructor;
    private final Settings settings;

    private ProgramFactory(Constructor<? extends Program> constructor, Settings settings) {
        this.constructor = constructor;
        this.settings = settings;
    }

    /**
     * Checks a class and its settings by creating one instance, which is never started.
     *
     * @throws IllegalArgumentException if the class cannot be instantiated, or a setting is malformed or unknown
     */
    public static ProgramFactory of(Class<? extends Program> type, Map<String, String> settings) {
        Constructor<? extends Program> constructor = constructor(type);
        Set<String> read = new TreeSet<>();
        try {
            Program _ = new ProgramFactory(constructor, Settings.of(settings, read::add)).create();
        } catch (ProgramException e) {
            String reason = e.getCause() instanceof IllegalArgumentException invalid && invalid.getMessage() != null
                    ? invalid.getMessage()
                    : e.getMessage();
            throw new IllegalArgumentException(type.getName() + ": " + reason, e);
        }
        for (String name : new TreeSet<>(settings.keySet())) {
            if (!read.contains(name)) {
                throw new IllegalArgumentException(type.getName() + " has no setting " + name
                        + "; its constructor reads " + (read.isEmpty() ? "none" : String.join(", ", read)));
            }
        }
        return new ProgramFactory(constructor, Settings.of(settings));
    }

    private static Constructor<? extends Program> constructor(Class<? extends Program> type) {
        if (!Modifier.isPublic(type.getModifiers()) || Modifier.isAbstract(type.getModifiers())) {
            throw new IllegalArgumentException(type.getName() + " must be a public class, and not abstract");
        }
        try {
            return type.getConstructor(Settings.class);
        } catch (NoSuchMethodException _) {
            try {
                return type.getConstructor();
            } catch (NoSuchMethodException e) {
                throw new IllegalArgumentException(
                        type.getName() + " needs a public constructor that takes Settings or nothing", e);
            }
        }
    }

    /** Returns the program's class. */
    public Class<? extends Program> type() {
        return constructor.getDeclaringClass();
    }

    /**
     * Returns a new instance.
     *
     * @throws ProgramException if the constructor throws
     */
    public Program create() {
        try {
            return constructor.getParameterCount() == 0 ? constructor.newInstance() : constructor.newInstance(settings);
        } catch (InvocationTargetException | ExceptionInInitializerError e) {
            throw new ProgramException("the constructor", Objects.requireNonNullElse(e.getCause(), e));
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new ProgramException("the constructor", e);
        }
    }
}
