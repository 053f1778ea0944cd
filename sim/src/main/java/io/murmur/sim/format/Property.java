package io.murmur.sim.format;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.config.ConfigDuration;
import io.murmur.config.Records;
import io.murmur.config.Scalars;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A record component with its {@link Key}: its name in a file, its default, and the values that it accepts. */
public record Property(RecordComponent component, Key key) {
    private static final Map<Class<?>, Class<?>> PRIMITIVES =
            Map.of(Integer.class, int.class, Long.class, long.class, Double.class, double.class);

    /** Returns the components of a record that have keys. Any other type has none. */
    public static List<Property> of(Class<?> type) {
        return type.isRecord()
                ? Records.components(type).stream()
                        .flatMap(component -> of(component).stream())
                        .toList()
                : List.of();
    }

    public static Optional<Property> of(RecordComponent component) {
        return Stream.of(component.getAnnotations())
                .flatMap(each -> each instanceof Key key
                        ? Stream.of(key)
                        : Stream.of(each.annotationType().getAnnotationsByType(Key.class)))
                .findFirst()
                .map(key -> new Property(component, key));
    }

    /**
     * Returns the record that an empty mapping stands for.
     *
     * @param given the defaults that no annotation can state, each for the components of its type
     */
    public static <R> R defaults(Class<R> type, Object... given) {
        Object[] values = Records.components(type).stream()
                .map(component -> Stream.of(given)
                        .filter(component.getType()::isInstance)
                        .findFirst()
                        .orElseGet(() -> of(component).map(Property::fallback).orElse("")))
                .toArray();
        try {
            return Records.construct(type, values);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(type + " rejects its defaults", e);
        }
    }

    public String name() {
        return key.name().isEmpty() ? component.getName() : key.name();
    }

    public Object get(Record owner) {
        return Records.get(component, owner);
    }

    /** Returns the component's type or, for a list or an {@code Optional}, that of its items. */
    public Class<?> itemType() {
        Class<?> type = component.getGenericType() instanceof ParameterizedType generic
                ? (Class<?>) generic.getActualTypeArguments()[0]
                : component.getType();
        return PRIMITIVES.getOrDefault(type, type);
    }

    public boolean isNumber() {
        return PRIMITIVES.containsValue(itemType());
    }

    public long max() {
        return key.max() != 0 ? key.max() : itemType() == double.class ? 1 : Integer.MAX_VALUE;
    }

    /** Returns the allowed words, or none if the value is not a choice. */
    public List<String> words() {
        return key.words().length == 0 && itemType().isEnum()
                ? Stream.of(itemType().getEnumConstants())
                        .map(constant -> key.hyphens()
                                ? Scalars.name(constant)
                                : encode(constant).toString())
                        .toList()
                : List.of(key.words());
    }

    /** Returns the default as a file would state it; empty if the default is empty. */
    public String defaultText() {
        if (!key.byDefault().isEmpty() || !itemType().isPrimitive()) {
            return key.byDefault();
        }
        return itemType() == boolean.class ? "false" : key.unit() == Key.Unit.DURATION ? "0s" : "0";
    }

    /** Returns the default as the record has it. */
    public Object fallback() {
        Class<?> type = component.getType();
        if (type == Optional.class) {
            return Optional.empty();
        }
        if (type == List.class) {
            return defaultText().isEmpty() ? List.of() : List.of(convert(defaultText()));
        }
        if (type == Map.class) {
            return Map.of();
        }
        return type.isRecord() ? defaults(type) : convert(defaultText());
    }

    /** Returns the value of a scalar, or nothing if it is malformed or beyond the limits. */
    public Optional<Object> parse(String text) {
        try {
            Object value = convert(text);
            return !(value instanceof Number number) || isWithinLimits(number) ? Optional.of(value) : Optional.empty();
        } catch (IllegalArgumentException | ArithmeticException _) {
            return Optional.empty();
        }
    }

    /** Describes what {@link #parse} accepts, for errors. */
    public String expected() {
        if (key.unit() == Key.Unit.DURATION) {
            return Scalars.expected(ConfigDuration.class) + ", at most " + new ConfigDuration(nanosMax());
        }
        String form = Scalars.expected(key.unit() == Key.Unit.MILLIS ? double.class : itemType());
        return isNumber() ? form + " from " + key.min() + " to " + max() : form;
    }

    /** Returns a scalar as a file states it. */
    public Object encode(Object value) {
        return switch (key.unit()) {
            case MILLIS -> (Long) value / (double) NANOS_PER_MILLI;
            case DURATION -> Math.ceilDiv((Long) value, NANOS_PER_MILLI) + "ms";
            case PLAIN -> value instanceof Enum<?> constant ? constant.name().toLowerCase(Locale.ROOT) : value;
        };
    }

    private Object convert(String text) {
        return switch (key.unit()) {
            case MILLIS -> Math.round(Double.parseDouble(text) * NANOS_PER_MILLI);
            case DURATION -> ConfigDuration.parse(text).nanos();
            case PLAIN -> Scalars.parse(itemType(), itemType().isEnum() ? text.replace('_', '-') : text);
        };
    }

    private boolean isWithinLimits(Number number) {
        return number instanceof Double fraction
                ? fraction >= key.min() && fraction <= max()
                : number.longValue() >= key.min()
                        && number.longValue() <= (key.unit() == Key.Unit.PLAIN ? max() : nanosMax());
    }

    private long nanosMax() {
        return (key.unit() == Key.Unit.MILLIS ? Duration.ofMillis(max()) : Duration.ofSeconds(max())).toNanos();
    }
}
