package io.murmur.ledger.format;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A binary codec derived from a record's declaration.
 *
 * <p>A record is encoded as its components in order, and a sealed interface or an enum as the index of its case. The
 * declarations are therefore the format: new cases go last, and a released record never changes its layout. Names of
 * classes and components are not encoded.
 */
public final class RecordFormat<T> {
    private static final int VERSION = 1;

    private record Coding(BiConsumer<FormatOutput, Object> write, Function<FormatInput, Object> read) {}

    private static final Map<Type, Coding> SIMPLE = Map.of(
            long.class,
            new Coding((out, value) -> out.number((Long) value), FormatInput::number),
            int.class,
            new Coding((out, value) -> out.number((Integer) value), in -> Math.toIntExact(in.number())),
            boolean.class,
            new Coding((out, value) -> out.number((Boolean) value ? 1 : 0), in -> in.number() != 0),
            Bytes.class,
            new Coding((out, value) -> out.bytes((Bytes) value), FormatInput::bytes),
            String.class,
            new Coding((out, value) -> out.text((String) value), FormatInput::text),
            Hash.class,
            new Coding((out, value) -> out.text(((Hash) value).hex()), in -> Hash.parse(in.text())),
            Duration.class,
            new Coding(
                    (out, value) -> out.number(((Duration) value).toMillis()), in -> Duration.ofMillis(in.number())));

    private final Class<T> type;
    private final Coding coding;

    public RecordFormat(Class<T> type) {
        this.type = type;
        this.coding = coding(type);
    }

    public byte[] encode(T value) {
        FormatOutput out = new FormatOutput();
        out.number(VERSION);
        coding.write.accept(out, value);
        return out.toArray();
    }

    /**
     * Decodes a value, which shares nothing with the array.
     *
     * @throws IllegalArgumentException if the bytes are not exactly one value
     */
    public T decode(byte[] bytes) {
        try {
            FormatInput in = new FormatInput(bytes);
            if (in.number() != VERSION) {
                throw new IllegalArgumentException("unknown version");
            }
            T value = type.cast(coding.read.apply(in));
            in.requireEnd();
            return value;
        } catch (IndexOutOfBoundsException | ArithmeticException | IllegalArgumentException _) {
            throw new IllegalArgumentException("a " + type.getSimpleName() + " is damaged, or of a newer release");
        }
    }

    private static Coding coding(Type type) {
        Coding simple = SIMPLE.get(
                type instanceof Class<?> named
                        ? MethodType.methodType(named).unwrap().returnType()
                        : type);
        if (simple != null) {
            return simple;
        }
        return switch (type) {
            case ParameterizedType list
            when list.getRawType().equals(List.class) -> ofList(coding(list.getActualTypeArguments()[0]));
            case Class<?> named when named.isRecord() -> ofRecord(named);
            case Class<?> named when named.isEnum() -> ofEnum(List.<Object>of((Object[]) named.getEnumConstants()));
            case Class<?> named when named.isSealed() -> ofCases(cases(named));
            default -> throw new IllegalArgumentException(type + " has no encoding");
        };
    }

    /** HotSpot returns them in the order of declaration. The native executable replaces this method. */
    private static List<Class<?>> cases(Class<?> type) {
        return List.of(type.getPermittedSubclasses());
    }

    private static Coding ofList(Coding element) {
        return new Coding(
                (out, value) -> {
                    List<?> list = (List<?>) value;
                    out.number(list.size());
                    for (Object each : list) {
                        element.write.accept(out, each);
                    }
                },
                in -> {
                    Object[] elements = new Object[in.length()];
                    for (int i = 0; i < elements.length; i++) {
                        elements[i] = element.read.apply(in);
                    }
                    return List.of(elements);
                });
    }

    private static Coding ofEnum(List<Object> constants) {
        return new Coding(
                (out, value) -> out.number(constants.indexOf(value)),
                in -> constants.get(Math.toIntExact(in.number())));
    }

    private static Coding ofCases(List<Class<?>> cases) {
        List<Coding> codings = cases.stream().map(RecordFormat::coding).toList();
        return new Coding(
                (out, value) -> {
                    int index = cases.indexOf(value.getClass());
                    out.number(index);
                    codings.get(index).write.accept(out, value);
                },
                in -> codings.get(Math.toIntExact(in.number())).read.apply(in));
    }

    /** Uses reflection, because the native executable interprets method handles. */
    private static Coding ofRecord(Class<?> type) {
        List<RecordComponent> parts = List.of(type.getRecordComponents());
        Coding[] codings =
                parts.stream().map(part -> coding(part.getGenericType())).toArray(Coding[]::new);
        Method[] accessors = parts.stream().map(RecordComponent::getAccessor).toArray(Method[]::new);
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(
                    parts.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            Stream.of(accessors).forEach(accessor -> accessor.setAccessible(true));
            return new Coding(
                    (out, value) -> write(out, value, accessors, codings), in -> read(in, constructor, codings));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void write(FormatOutput out, Object value, Method[] accessors, Coding[] codings) {
        try {
            for (int i = 0; i < codings.length; i++) {
                codings[i].write.accept(out, accessors[i].invoke(value));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object read(FormatInput in, Constructor<?> constructor, Coding[] codings) {
        Object[] parts = new Object[codings.length];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = codings[i].read.apply(in);
        }
        try {
            return constructor.newInstance(parts);
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof RuntimeException rejection ? rejection : new IllegalStateException(e);
        }
    }
}
