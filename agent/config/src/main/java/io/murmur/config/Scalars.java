package io.murmur.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Converts between the text of a setting and its value. */
public final class Scalars {
    private Scalars() {}

    static boolean known(Class<?> type) {
        return type.isPrimitive()
                || type.isEnum()
                || List.of(
                                String.class,
                                ConfigDuration.class,
                                AutoDuration.class,
                                Size.class,
                                HostPort.class,
                                Tags.class)
                        .contains(type);
    }

    /** Throws {@link IllegalArgumentException} if the text is not a valid value of the type. */
    public static Object parse(Class<?> type, String text) {
        if (type == int.class) {
            return Integer.parseInt(text.replace("_", "").replaceFirst("\\.0+$", ""));
        }
        if (type == long.class) {
            return Long.parseLong(text.replace("_", ""));
        }
        if (type == double.class) {
            double number = Double.parseDouble(text);
            if (!Double.isFinite(number)) {
                throw new IllegalArgumentException("not finite: " + text);
            }
            return number;
        }
        if (type == boolean.class) {
            return bool(text);
        }
        if (type == ConfigDuration.class) {
            return ConfigDuration.parse(text);
        }
        if (type == AutoDuration.class) {
            return AutoDuration.parse(text);
        }
        if (type == Size.class) {
            return Size.parse(text);
        }
        if (type == HostPort.class) {
            return HostPort.parse(text);
        }
        if (type == Tags.class) {
            return Tags.parse(text);
        }
        return type.isEnum() ? constant(type, text) : text;
    }

    private static boolean bool(String text) {
        return switch (text) {
            case "true", "True", "TRUE" -> true;
            case "false", "False", "FALSE" -> false;
            default -> throw new IllegalArgumentException("neither true nor false: " + text);
        };
    }

    private static Object constant(Class<?> type, String text) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> name(constant).equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no such choice: " + text));
    }

    /** Formats a value as it is written in YAML. */
    public static String name(Object value) {
        return value instanceof Enum<?> constant
                ? constant.name().toLowerCase(Locale.ROOT).replace('_', '-')
                : String.valueOf(value);
    }

    /** Describes the valid values of a type, for error messages. */
    public static String expected(Class<?> type) {
        if (type.isEnum()) {
            return Arrays.stream(type.getEnumConstants()).map(Scalars::name).collect(Collectors.joining(" or "));
        }
        return switch (type.getSimpleName()) {
            case "int", "long" -> "a whole number";
            case "double" -> "a number";
            case "boolean" -> "true or false";
            case "ConfigDuration" -> "a duration such as 200ms, 5s or 1h";
            case "AutoDuration" -> "a duration such as 200ms, 5s or 1h, or auto";
            case "Size" -> "a size in whole units, such as 1200B, 16KiB or 4MiB";
            case "HostPort" -> "host:port";
            case "Tags" -> "tags such as role=worker,rack=r7";
            default -> "text";
        };
    }
}
