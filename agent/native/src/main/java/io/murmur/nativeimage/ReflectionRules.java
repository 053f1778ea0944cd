package io.murmur.nativeimage;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.graalvm.nativeimage.ImageSingletons;
import org.graalvm.nativeimage.hosted.Feature;
import org.graalvm.nativeimage.hosted.RuntimeReflection;
import org.graalvm.nativeimage.hosted.RuntimeSerialization;
import picocli.CommandLine.Command;

/**
 * Registers reflection for each reachable class by rules. A new record or command then needs no metadata, and neither
 * do the error paths of libraries, which no test reaches completely.
 */
public final class ReflectionRules implements Feature {
    private static final String RATIS = "org.apache.ratis.";

    /** These update their volatile fields through updaters, handles or offsets, which they look up by name. */
    private static final List<String> CONCURRENT =
            List.of("io.netty.", RATIS, "io.opentelemetry.", "io.prometheus.", "okhttp3.", "org.h2.");

    /** Libraries inspect the methods or type arguments of their subtypes. */
    private static final Set<String> INSPECTED = Set.of(
            "io.netty.channel.ChannelHandler",
            RATIS + "thirdparty.io.netty.channel.ChannelHandler",
            "com.github.benmanes.caffeine.cache.CacheLoader");

    private final Set<Class<?>> visited = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> described = ConcurrentHashMap.newKeySet();

    /** Called by the builder. */
    public ReflectionRules() {}

    @Override
    public void beforeAnalysis(BeforeAnalysisAccess access) {
        Ed25519.precompute(); // the tables are then part of the file, which processes share
        SealedCases cases = SealedCases.in(access.getApplicationClassPath(), access::findClassByName);
        ImageSingletons.add(SealedCases.class, cases);
        cases.byType().keySet().forEach(this::describe);
        cases.byType().values().forEach(subtypes -> subtypes.forEach(this::visit));
        access.registerSubtypeReachabilityHandler((_, type) -> visit(type), Object.class);
    }

    private void visit(Class<?> type) {
        if (type.isArray() || type.isPrimitive() || type.isHidden() || !visited.add(type)) {
            return;
        }
        String name = type.getName();
        if (name.startsWith("io.murmur.") || name.startsWith("picocli.")) {
            registerData(type);
            registerCommand(type);
        }
        try {
            registerLibrary(type, name);
        } catch (NoClassDefFoundError _) {
            // It is for an optional dependency that Murmur does not have.
        }
    }

    /** The configuration, the API's documents and the ledger's formats are bound by their components. */
    private void registerData(Class<?> type) {
        if (type.isRecord()) {
            describe(type);
            RuntimeReflection.registerAllDeclaredFields(type);
            RuntimeReflection.register(type.getDeclaredConstructors());
            for (RecordComponent component : type.getRecordComponents()) {
                RuntimeReflection.register(component.getAccessor());
            }
        } else if (type.isEnum()) {
            describe(type);
            RuntimeReflection.registerAllFields(type);
            RuntimeReflection.registerAllDeclaredFields(type);
        }
    }

    private void registerCommand(Class<?> type) {
        if (!type.getName().startsWith("io.murmur.sidecar.cli.")
                && !type.getName().startsWith("picocli.")) {
            return;
        }
        Field[] fields = Stream.of(type.getDeclaredFields())
                .filter(ReflectionRules::hasPicocli)
                .toArray(Field[]::new);
        Method[] methods = Stream.of(type.getDeclaredMethods())
                .filter(ReflectionRules::hasPicocli)
                .toArray(Method[]::new);
        boolean isCallback = type.getName().startsWith("io.murmur.")
                && Stream.of(type.getInterfaces()).anyMatch(each -> isPicocli(each) || each == Iterable.class);
        if (hasPicocli(type) || fields.length + methods.length > 0 || isCallback) {
            describe(type);
            RuntimeReflection.register(type.getDeclaredConstructors());
            hierarchy(type).forEach(RuntimeReflection::registerAllDeclaredFields);
            RuntimeReflection.register(methods);
            Stream.of(fields).map(Field::getType).forEach(this::visit);
        }
        Command command = type.getAnnotation(Command.class);
        if (command != null) {
            Stream.of(command.subcommands()).forEach(this::visit);
        }
    }

    private void registerLibrary(Class<?> type, String name) {
        if (CONCURRENT.stream().anyMatch(name::startsWith)) {
            Stream.of(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .filter(field -> Modifier.isVolatile(field.getModifiers())
                            || (name.contains(".jctools.") && field.getName().matches("(producer|consumer)[A-Z]\\w+")))
                    .forEach(RuntimeReflection::register);
        }
        if (hierarchy(type).map(Class::getName).anyMatch(INSPECTED::contains)) {
            describe(type);
        }
        if (name.startsWith(RATIS + "proto.")) { // log lines and exceptions print messages through their accessors
            describe(type);
            RuntimeReflection.register(Stream.of(type.getDeclaredMethods())
                    .filter(method -> method.getName().matches("(get|has|set|clear|add)[A-Z]\\w*|newBuilder|valueOf"))
                    .toArray(Method[]::new));
        }
        // Ratis sends exceptions to its peers, by name or serialised, and the JDK's HTTP client copies them.
        if (Throwable.class.isAssignableFrom(type)
                && (name.startsWith(RATIS)
                        || name.matches("javax?\\.(lang|io|n\\w+|util|security)\\..*|io\\.murmur\\.ledger\\..*"))) {
            describe(type);
            RuntimeReflection.register(type.getConstructors());
            RuntimeSerialization.register(type);
        }
    }

    /** Allows queries about the methods and components of a class and its supertypes. That makes none of their code reachable. */
    private void describe(Class<?> type) {
        hierarchy(type).filter(described::add).forEach(each -> {
            RuntimeReflection.register(each);
            RuntimeReflection.registerAllDeclaredConstructors(each);
            RuntimeReflection.registerAllConstructors(each);
            RuntimeReflection.registerAllDeclaredMethods(each);
            RuntimeReflection.registerAllMethods(each);
            RuntimeReflection.registerAllRecordComponents(each);
            RuntimeReflection.registerAllPermittedSubclasses(each);
        });
    }

    private static Stream<Class<?>> hierarchy(Class<?> type) {
        Stream<Class<?>> parents =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), parents.flatMap(ReflectionRules::hierarchy));
    }

    private static boolean hasPicocli(AnnotatedElement element) {
        return Stream.of(element.getAnnotations()).anyMatch(each -> isPicocli(each.annotationType()));
    }

    private static boolean isPicocli(Class<?> type) {
        return type.getName().startsWith("picocli.");
    }
}
