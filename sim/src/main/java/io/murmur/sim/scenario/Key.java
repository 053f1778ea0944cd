package io.murmur.sim.scenario;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One key of a scenario file: how it is read, written and documented. The reader, the writer, {@code --print-scenario}
 * and the manual all derive from it.
 *
 * <p>To add a key, add a component to the record and a key of the same name to its {@link KeyGroup}.
 *
 * @param component the record component that stores the value; empty if the key is only read by other keys
 * @param reader reads the value, or its default, from the section that contains the key
 */
record Key<T>(String name, String component, KeyHelp help, Function<Section, T> reader, Encoder<T> encoder) {
    /** Larger maximums only catch typing errors, so the documentation omits them. */
    private static final long DOCUMENTED_MAX = 1L << 30;

    /** Converts a value to its form in a file. */
    interface Encoder<T> {
        /** Returns a scalar, a list or a JSON node, or null to omit the key. {@code owner} is the enclosing record. */
        @Nullable
        Object encode(Object owner, T value);
    }

    /** Creates a key that is always written, and is stored in the component of the same name. */
    static <T> Key<T> of(String name, KeyHelp help, Function<Section, T> reader) {
        return new Key<>(name, name, help, reader, (_, value) -> value);
    }

    static Key<Long> longInteger(String name, long fallback, long min, long max, String meaning) {
        KeyHelp help = KeyHelp.of(Long.toString(fallback), range(min, max), meaning, "");
        return of(name, help, section -> section.whole(name, fallback, min, max))
                .omitting(fallback);
    }

    static Key<Integer> integer(String name, int fallback, int min, int max, String meaning) {
        KeyHelp help = KeyHelp.of(Integer.toString(fallback), range(min, max), meaning, "");
        return of(name, help, section -> (int) section.whole(name, fallback, min, max))
                .omitting(fallback);
    }

    /** Creates a key for any non-negative integer. */
    static Key<Integer> integer(String name, int fallback, String meaning) {
        return integer(name, fallback, 0, Integer.MAX_VALUE, meaning);
    }

    /** Creates an integer key whose default and minimum depend on other keys. {@code reader} enforces the range. */
    static Key<Integer> dependent(
            String name, String fallback, int min, int max, String meaning, Function<Section, Integer> reader) {
        return of(name, KeyHelp.of(fallback, range(min, max), meaning, "200"), reader);
    }

    /** Creates a key for a number from 0 to {@code max}. */
    static Key<Double> decimal(String name, double fallback, int max, String meaning) {
        String literal = BigDecimal.valueOf(fallback).stripTrailingZeros().toPlainString();
        KeyHelp help = KeyHelp.of(literal, range(0, max), meaning, "");
        return of(name, help, section -> section.number(name, fallback, max)).omitting(fallback);
    }

    /** Creates a key for a fraction from 0 to 1, with the default 0. */
    static Key<Double> share(String name, String meaning) {
        return decimal(name, 0, 1, meaning);
    }

    static Key<Boolean> flag(String name, boolean fallback, String meaning) {
        KeyHelp help = KeyHelp.ofChoice(Boolean.toString(fallback), "true or false", meaning);
        return of(name, help, section -> section.flag(name, fallback)).omitting(fallback);
    }

    static Key<String> word(String name, String fallback, List<String> allowed, String meaning) {
        KeyHelp help = KeyHelp.ofChoice(fallback, String.join(", ", allowed), meaning);
        return of(name, help, section -> section.word(name, fallback, allowed)).omitting(fallback);
    }

    /** Creates a key for an enum constant, which is written in lower case. */
    static <E extends Enum<E>> Key<E> constant(String name, E fallback, String meaning) {
        Class<E> type = fallback.getDeclaringClass();
        List<String> allowed =
                Arrays.stream(type.getEnumConstants()).map(Key::lowerCase).toList();
        return word(name, lowerCase(fallback), allowed, meaning)
                .map(word -> Enum.valueOf(type, word.toUpperCase(Locale.ROOT)), Key::lowerCase);
    }

    /** Creates a key for an enum constant whose default depends on other keys, as {@code fallback} describes. */
    static <E extends Enum<E>> Key<E> dependentConstant(
            String name, String fallback, E example, String meaning, Function<Section, E> byDefault) {
        Key<E> stated = constant(name, example, meaning);
        KeyHelp help =
                new KeyHelp(fallback, stated.help.range(), false, meaning, lowerCase(example), List.of(), List.of());
        return of(name, help, section -> (section.has(name) ? stated.reader : byDefault).apply(section))
                .encodedBy((_, value) -> lowerCase(value));
    }

    /** Creates the key under which a group is nested. {@code fallback} describes its default, and may be empty. */
    static <R> Key<R> nested(KeyGroup<R> group, String fallback) {
        KeyHelp help = KeyHelp.ofNested(fallback, group.meaning(), group.example(), group.keys(), List.of());
        return of(group.name(), help, section -> group.read(section.section(group.name()), Map.of()))
                .encodedBy((_, value) -> {
                    ObjectNode node = group.write(value);
                    return node.isEmpty() ? null : node;
                });
    }

    /** Returns this key with a conversion between the value in the file and the value in the record. */
    <U> Key<U> map(Function<T, U> fromFile, Function<U, T> toFile) {
        Encoder<U> converting = (owner, value) -> encoder.encode(owner, toFile.apply(value));
        return new Key<>(name, component, help, reader.andThen(fromFile), converting);
    }

    Key<T> storedIn(String otherComponent) {
        return new Key<>(name, otherComponent, help, reader, encoder);
    }

    /** Returns this key without a component. It is never written. */
    Key<T> notStored() {
        return storedIn("");
    }

    Key<T> readBy(Function<Section, T> otherReader) {
        return new Key<>(name, component, help, otherReader, encoder);
    }

    Key<T> encodedBy(Encoder<T> otherEncoder) {
        return new Key<>(name, component, help, reader, otherEncoder);
    }

    /** Returns this key, written even if it has its default. */
    Key<T> alwaysWritten() {
        return encodedBy((_, value) -> value);
    }

    /** Returns this key, not written if it has the given value. */
    Key<T> omitting(T omitted) {
        return encodedBy((owner, value) -> value.equals(omitted) ? null : encoder.encode(owner, value));
    }

    /** Returns this key, not written if the enclosing record meets a condition. */
    <R> Key<T> omittedIf(Class<R> type, Predicate<R> condition) {
        return encodedBy((owner, value) -> condition.test(type.cast(owner)) ? null : encoder.encode(owner, value));
    }

    /** Writes this key's component of {@code owner} to a mapping, unless it is omitted. */
    @SuppressWarnings("unchecked")
    void write(Object owner, ObjectNode node) {
        if (component.isEmpty()) {
            return;
        }
        try {
            Object encoded = encoder.encode(
                    owner, (T) owner.getClass().getMethod(component).invoke(owner));
            if (encoded != null) {
                node.set(name, ScenarioWriter.toNode(encoded));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component + " of " + owner.getClass(), e);
        }
    }

    private static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String range(long min, long max) {
        if (max < DOCUMENTED_MAX) {
            return String.format(Locale.ROOT, "%d to %,d", min, max);
        }
        return min < 0 ? "any integer" : min + " or more";
    }
}
